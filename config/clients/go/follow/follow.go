// go-redis behind Sentinels: see ../../follow.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
)

func main() {
	logging.Disable()
	options := &redis.FailoverOptions{MasterName: "mymaster", Password: os.Args[1], SentinelPassword: os.Args[1]}
	for _, port := range os.Args[2:] {
		options.SentinelAddrs = append(options.SentinelAddrs, "127.0.0.1:"+port)
	}
	master := redis.NewFailoverClient(options)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		for master.Set(context.Background(), "go", lines.Text(), 0).Err() != nil {
			time.Sleep(10 * time.Millisecond)
		}
		fmt.Println("written")
	}
}
