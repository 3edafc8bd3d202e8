// The go-redis workload of config/shards/clients.
package main

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"os"

	"github.com/redis/go-redis/v9"
)

func main() {
	host, port, transport, script := os.Args[2], os.Args[3], os.Args[4], os.Args[5]
	options := &redis.ClusterOptions{Addrs: []string{net.JoinHostPort(host, port)}}
	if transport == "tls" {
		options.TLSConfig = &tls.Config{}
	}
	ctx, client := context.Background(), redis.NewClusterClient(options)
	for keys := bufio.NewScanner(os.Stdin); keys.Scan(); {
		key := keys.Text()
		count := client.Incr(ctx, key)
		scripted := client.Eval(ctx, script, []string{key})
		read := client.MGet(ctx, key, key+":absent")
		if err := cmp.Or(count.Err(), scripted.Err(), read.Err()); err != nil {
			fmt.Println("error", err)
		} else {
			fmt.Println("ok", key, count.Val(), scripted.Val(), read.Val()[0])
		}
	}
}
