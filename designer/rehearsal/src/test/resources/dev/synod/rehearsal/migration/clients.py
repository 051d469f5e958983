"""A service of Redis. It uses the address in /tmp/address, and notes what is acknowledged."""

import sys
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

verb, folder = sys.argv[1:]
passwords = dict(line.strip().split("=", 1) for line in open(folder + "/passwords"))
designed = dict(
    username="service", password=passwords["SERVICE_PASSWORD"], ssl=True, socket_timeout=15,
    ssl_ca_certs=folder + "/ca.crt", ssl_certfile=folder + "/server.crt",
    ssl_keyfile=folder + "/server.key")
ODD = b"\x00\xff odd\nkey"


def address():
    return open("/tmp/address").read().strip()


def connect(url):
    scheme, rest = url.split("://")
    servers, _, name = rest.partition("#")
    servers = [(each.split(":")[0], int(each.split(":")[1])) for each in servers.split(",")]
    if scheme == "redis":
        return redis.Redis(*servers[0], password="it's old", retry=Retry(NoBackoff(), 0))
    if scheme == "rediss":
        return redis.RedisCluster(*servers[0], **designed)
    return redis.Redis(
        *redis.Sentinel(servers, sentinel_kwargs=designed).discover_master(name), **designed)


def fill():
    writes = connect(address()).pipeline()
    for number in range(3000):
        writes.hset(f"cart:{number}", "item", number)
    writes.set(ODD, ODD).set("session", 1, ex=3600).zadd("ranking", {"a": 1.5}).execute()


def call():
    with open("/tmp/acknowledged", "a", buffering=1) as acknowledged:
        while True:
            try:
                url = address()
                server = connect(url)
                while url == address():
                    number = time.time_ns()
                    server.hget("cart:1", "item")
                    server.rpush(f"orders:{number // 1000 % 16}", number)
                    print(number, file=acknowledged)
                    time.sleep(0.02)
            except (redis.RedisError, redis.exceptions.RedisClusterException):
                time.sleep(0.2)


def lost():
    acknowledged = {int(line) for line in open("/tmp/acknowledged")}
    server = connect(address())
    found = {int(each) for key in range(16) for each in server.lrange(f"orders:{key}", 0, -1)}
    assert acknowledged
    assert server.get(ODD) == ODD and 0 < server.ttl("session") <= 3600
    assert server.zscore("ranking", "a") == 1.5
    assert all(server.hget(f"cart:{n}", "item") == b"%d" % n for n in range(0, 3000, 50))
    print(len(acknowledged - found))


{"fill": fill, "call": call, "lost": lost}[verb]()
