// What applications do with go-redis, in both protocol versions. Prints the name of each step when it begins.
package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

var ctx = context.Background()

func main() {
	fmt.Println("go-redis " + redis.Version())
	for _, protocol := range []int{2, 3} {
		r := connect(protocol)
		for _, step := range []struct {
			name string
			run  func(*redis.Client)
		}{
			{"strings", texts}, {"lists", lists}, {"sets", sets}, {"sorted sets", sortedSets}, {"hashes", hashes},
			{"places and cardinalities", placesAndCardinalities}, {"streams", streams},
			{"blocking pops", blockingPops}, {"channels", channels}, {"caching", caching},
			{"transactions", transactions}, {"scripts", scripts}, {"pool and pipelines", poolAndPipelines},
			{"scans", scans}, {"expiry", expiry}, {"introspection", introspection},
		} {
			fmt.Printf("%s with RESP%d\n", step.name, protocol)
			get(r.FlushAll(ctx).Result())
			step.run(r)
		}
		r.Close()
	}
}

func connect(protocol int) *redis.Client {
	return redis.NewClient(&redis.Options{Addr: "127.0.0.1:" + os.Args[1], Protocol: protocol})
}

func get[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func same(got, wanted any) {
	if !reflect.DeepEqual(got, wanted) {
		panic(fmt.Sprintf("wanted %#v, got %#v", wanted, got))
	}
}

func isNothing(err error) {
	if !errors.Is(err, redis.Nil) {
		panic(fmt.Sprintf("wanted nothing, got the error %v", err))
	}
}

func until(condition func() bool) {
	for deadline := time.Now().Add(10 * time.Second); !condition(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			panic("it did not come about within 10 s")
		}
	}
}

// ---------------------------------------------------------------- data types

func texts(r *redis.Client) {
	same(get(r.SetArgs(ctx, "key", "value", redis.SetArgs{Mode: "NX", TTL: time.Minute}).Result()), "OK")
	same(get(r.GetEx(ctx, "key", 0).Result()), "value")
	same(get(r.MGet(ctx, "key", "none").Result()), []any{"value", nil})
	same(get(r.IncrByFloat(ctx, "number", 2.5).Result()), 2.5)
	same(get(r.SetBit(ctx, "bits", 7, 1).Result()), int64(0))
	same(get(r.BitField(ctx, "bits", "INCRBY", "u8", 0, 5, "GET", "u4", 4).Result()), []int64{6, 6})
	same(get(r.LCS(ctx, &redis.LCSQuery{Key1: "key", Key2: "key"}).Result()).MatchString, "value")
	isNothing(r.Get(ctx, "none").Err())
}

func lists(r *redis.Client) {
	same(get(r.RPush(ctx, "list", "a", "b", "c", "d").Result()), int64(4))
	same(get(r.LMove(ctx, "list", "other", "RIGHT", "LEFT").Result()), "d")
	key, popped, err := r.LMPop(ctx, "LEFT", 2, "none", "list").Result()
	same(get(key, err), "list")
	same(popped, []string{"a", "b"})
	same(get(r.LPopCount(ctx, "list", 9).Result()), []string{"c"})
	isNothing(r.LPop(ctx, "list").Err())
}

func sets(r *redis.Client) {
	get(r.SAdd(ctx, "odd", 1, 3, 5).Result())
	get(r.SAdd(ctx, "small", 1, 2, 3).Result())
	same(get(r.SMembersMap(ctx, "odd").Result()), map[string]struct{}{"1": {}, "3": {}, "5": {}})
	same(get(r.SDiff(ctx, "odd", "small").Result()), []string{"5"})
	same(get(r.SMIsMember(ctx, "odd", 1, 2).Result()), []bool{true, false})
	same(get(r.Sort(ctx, "odd", &redis.Sort{Order: "DESC"}).Result()), []string{"5", "3", "1"})
}

func sortedSets(r *redis.Client) {
	get(r.ZAdd(ctx, "ranking", redis.Z{Score: 1, Member: "a"}, redis.Z{Score: 2.5, Member: "b"},
		redis.Z{Score: math.Inf(1), Member: "c"}).Result())
	same(get(r.ZRangeWithScores(ctx, "ranking", 1, -1).Result()),
		[]redis.Z{{Score: 2.5, Member: "b"}, {Score: math.Inf(1), Member: "c"}})
	same(get(r.ZIncrBy(ctx, "ranking", 0.25, "b").Result()), 2.75)
	same(get(r.ZRangeArgs(ctx, redis.ZRangeArgs{Key: "ranking", Start: "(1", Stop: "+inf", ByScore: true}).Result()),
		[]string{"b", "c"})
	_, least, err := r.ZMPop(ctx, "MIN", 1, "ranking").Result()
	same(get(least, err), []redis.Z{{Score: 1, Member: "a"}})
	same(get(r.ZPopMax(ctx, "ranking").Result()), []redis.Z{{Score: math.Inf(1), Member: "c"}})
	same(get(r.BZPopMin(ctx, time.Second, "ranking").Result()).Z, redis.Z{Score: 2.75, Member: "b"})
}

func hashes(r *redis.Client) {
	same(get(r.HSet(ctx, "hash", "a", 1, "b", 2).Result()), int64(2))
	same(get(r.HGetAll(ctx, "hash").Result()), map[string]string{"a": "1", "b": "2"})
	same(get(r.HMGet(ctx, "hash", "b", "none").Result()), []any{"2", nil})
	same(get(r.HIncrByFloat(ctx, "hash", "a", 0.5).Result()), 1.5)
	same(len(get(r.HRandFieldWithValues(ctx, "hash", 9).Result())), 2)
}

func placesAndCardinalities(r *redis.Client) {
	get(r.GeoAdd(ctx, "places", &redis.GeoLocation{Name: "Palermo", Longitude: 13.361389, Latitude: 38.115556},
		&redis.GeoLocation{Name: "Catania", Longitude: 15.087269, Latitude: 37.502669}).Result())
	same(get(r.GeoDist(ctx, "places", "Palermo", "Catania", "km").Result()), 166.2742)
	near := redis.GeoSearchQuery{Longitude: 15, Latitude: 37, Radius: 100, RadiusUnit: "km"}
	found := get(r.GeoSearchLocation(ctx, "places",
		&redis.GeoSearchLocationQuery{GeoSearchQuery: near, WithDist: true, WithCoord: true}).Result())
	same(len(found), 1)
	same(found[0].Name, "Catania")
	same(found[0].Dist, 56.4413)
	get(r.PFAdd(ctx, "visitors", "a", "b", "c", "a").Result())
	same(get(r.PFCount(ctx, "visitors").Result()), int64(3))
}

func streams(r *redis.Client) {
	get(r.XGroupCreateMkStream(ctx, "stream", "group", "0").Result())
	first := get(r.XAdd(ctx, &redis.XAddArgs{Stream: "stream", Values: []any{"field", 1}}).Result())
	second := get(r.XAdd(ctx, &redis.XAddArgs{Stream: "stream", Values: []any{"field", 2}}).Result())
	unread := redis.XReadGroupArgs{Group: "group", Consumer: "one", Streams: []string{"stream", ">"}, Block: time.Millisecond}
	read := get(r.XReadGroup(ctx, &unread).Result())[0].Messages
	same([]string{read[0].ID, read[1].ID}, []string{first, second})
	same(read[0].Values, map[string]any{"field": "1"})
	isNothing(r.XReadGroup(ctx, &unread).Err())
	same(get(r.XAck(ctx, "stream", "group", first).Result()), int64(1))
	same(get(r.XPending(ctx, "stream", "group").Result()).Consumers, map[string]int64{"one": 1})
	claimed, _, err := r.XAutoClaim(ctx,
		&redis.XAutoClaimArgs{Stream: "stream", Group: "group", Consumer: "two", Start: "0"}).Result()
	same(get(claimed, err)[0].ID, second)
	full := get(r.XInfoStreamFull(ctx, "stream", 10).Result())
	same(full.Length, int64(2))
	same(len(full.Groups[0].Consumers), 2)
	same(get(r.XInfoGroups(ctx, "stream").Result())[0].Pending, int64(1))
	same(len(get(r.XInfoConsumers(ctx, "stream", "group").Result())), 2)
}

// ---------------------------------------------------------------- waiting and being told

func blockingPops(r *redis.Client) {
	popped := make(chan []string)
	go func() { popped <- get(r.BLPop(ctx, time.Minute, "first", "second").Result()) }()
	until(func() bool { return strings.Contains(get(r.Info(ctx, "clients").Result()), "blocked_clients:1") })
	get(r.RPush(ctx, "second", "element").Result())
	same(<-popped, []string{"second", "element"})
	isNothing(r.BLPop(ctx, time.Second, "second").Err())
}

func channels(r *redis.Client) {
	for _, way := range []struct {
		subscribe func(context.Context, ...string) *redis.PubSub
		channel   string
		publish   func(context.Context, string, any) *redis.IntCmd
	}{{r.Subscribe, "news", r.Publish}, {r.PSubscribe, "n?ws", r.Publish}, {r.SSubscribe, "news", r.SPublish}} {
		listener := way.subscribe(ctx, way.channel)
		get(listener.Receive(ctx))
		same(get(way.publish(ctx, "news", "hello").Result()), int64(1))
		same((<-listener.Channel()).Payload, "hello")
		listener.Close()
		until(func() bool { return get(way.publish(ctx, "news", "").Result()) == 0 })
	}
}

func caching(r *redis.Client) {
	cached := redis.NewClient(&redis.Options{Addr: "127.0.0.1:" + os.Args[1], Protocol: 3,
		ClientSideCacheConfig: &redis.ClientSideCacheConfig{MaxEntries: 1000}})
	defer cached.Close()
	get(r.Set(ctx, "key", "old", 0).Result())
	until(func() bool { return get(cached.Get(ctx, "key").Result()) == "old" && cached.CSCStats().Hits > 0 })
	get(r.Set(ctx, "key", "new", 0).Result())
	until(func() bool { return get(cached.Get(ctx, "key").Result()) == "new" })
}

// ---------------------------------------------------------------- several commands at once

func transactions(r *redis.Client) {
	get(r.Set(ctx, "balance", 5, 0).Result())
	increase := func(meanwhile func()) error {
		return r.Watch(ctx, func(watching *redis.Tx) error {
			balance := get(watching.Get(ctx, "balance").Int())
			meanwhile()
			_, err := watching.TxPipelined(ctx, func(queue redis.Pipeliner) error {
				return queue.Set(ctx, "balance", balance+1, 0).Err()
			})
			return err
		}, "balance")
	}
	same(increase(func() {}), nil)
	same(get(r.Get(ctx, "balance").Int()), 6)
	same(increase(func() { get(r.Set(ctx, "balance", 0, 0).Result()) }), redis.TxFailedErr)
}

func scripts(r *redis.Client) {
	add := redis.NewScript("return {KEYS[1], redis.call('INCRBY', KEYS[1], ARGV[1]), false}")
	same(get(add.Run(ctx, r, []string{"n"}, 7).Result()), []any{"n", int64(7), nil})
	same(get(r.EvalRO(ctx, "return redis.call('GET', KEYS[1])", []string{"n"}).Result()), "7")
}

func poolAndPipelines(r *redis.Client) {
	var workers sync.WaitGroup
	for range 50 {
		workers.Go(func() {
			for range 20 {
				get(r.Incr(ctx, "count").Result())
			}
		})
	}
	workers.Wait()
	same(get(r.Get(ctx, "count").Result()), "1000")
	replies := get(r.Pipelined(ctx, func(pipeline redis.Pipeliner) error {
		for i := range 1000 {
			pipeline.Set(ctx, "key:"+strconv.Itoa(i), i, 0)
		}
		return nil
	}))
	same(len(replies), 1000)
}

// ---------------------------------------------------------------- keys

func scans(r *redis.Client) {
	get(r.Pipelined(ctx, func(pipeline redis.Pipeliner) error {
		for i := range 300 {
			pipeline.Set(ctx, "key:"+strconv.Itoa(i), i, 0)
			pipeline.SAdd(ctx, "set", i)
			pipeline.HSet(ctx, "hash", i, "value")
			pipeline.ZAdd(ctx, "ranking", redis.Z{Score: float64(i) + 0.5, Member: i})
		}
		return nil
	}))
	for _, scan := range []struct {
		cursor *redis.ScanCmd
		words  int
	}{{r.Scan(ctx, 0, "key:*", 50), 300}, {r.SScan(ctx, "set", 0, "", 50), 300},
		{r.HScan(ctx, "hash", 0, "", 50), 301}, {r.ZScan(ctx, "ranking", 0, "*", 50), 600}} {
		found := map[string]bool{}
		for words := scan.cursor.Iterator(); words.Next(ctx); {
			found[words.Val()] = true
		}
		same(len(found), scan.words)
	}
}

func expiry(r *redis.Client) {
	get(r.Set(ctx, "key", "value", 0).Result())
	same(get(r.ExpireXX(ctx, "key", time.Minute).Result()), false)
	same(get(r.Expire(ctx, "key", time.Minute).Result()), true)
	same(get(r.TTL(ctx, "key").Result()) > 50*time.Second, true)
	same(get(r.Persist(ctx, "key").Result()), true)
	get(r.PExpire(ctx, "key", time.Millisecond).Result())
	until(func() bool { return get(r.Exists(ctx, "key").Result()) == 0 })
}

func introspection(r *redis.Client) {
	same(strings.Contains(get(r.Info(ctx, "server").Result()), "redis_version:7.4"), true)
	same(get(r.ConfigGet(ctx, "maxmemory-policy").Result()), map[string]string{"maxmemory-policy": "noeviction"})
	same(get(r.Command(ctx).Result())["get"].Arity, int8(2))
	same(len(get(r.ClientList(ctx).Result())) > 0, true)
	same(get(r.SlowLogGet(ctx, 1).Result()) != nil, true)
}
