const Redis = require('ioredis')

async function main() {
  const redis = new Redis(process.argv[2], { maxRetriesPerRequest: 1 })
  redis.once('error', (error) => console.log('error:', error.message)).on('error', () => {})
  console.log(await redis.flushall(), await redis.incr('hits'), await redis.get('none'))
  console.log(await redis.multi().hset('h', { a: 'é' }).hgetall('h').sadd('s', 'x').smembers('s').exec())
  console.log(
    await redis.zadd('z', 1.5, 'm'),
    await redis.zscore('z', 'm'),
    await redis.zrange('z', 0, -1, 'WITHSCORES'),
  )
  await redis.incr('h').catch((error) => console.log(error.message))
  const listener = redis.duplicate()
  await listener.subscribe('news')
  const heard = new Promise((resolve) => listener.on('message', (...message) => resolve(message)))
  console.log(await redis.publish('news', 'hello'), await heard)
  listener.disconnect()
  await redis.quit()
}
main()
