import { createClient } from 'redis'

const client = await createClient({ url: process.argv[2] }).connect()
console.log(await client.flushAll(), await client.incr('hits'), await client.get('none'))
const replies = await client.multi().hSet('h', { a: 'é' }).hGetAll('h').sAdd('s', 'x').sMembers('s').exec()
console.log(JSON.stringify(replies))
await client.zAdd('z', { score: 1.5, value: 'm' })
console.log(await client.zScore('z', 'm'), await client.zRangeWithScores('z', 0, -1))
await client.incr('h').catch((error) => console.log(error.message))
const listener = await client.duplicate().connect()
let hear
const heard = new Promise((resolve) => (hear = resolve))
await listener.subscribe('news', hear)
console.log(await client.publish('news', 'hello'), await heard)
await listener.unsubscribe()
await listener.close()
await client.close()
