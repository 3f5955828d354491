import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

test('mongod and its shell: documents, queries, updates, pipelines, indexes, and what is kept', async () => {
  const node = new NodeUnderTest()
  const mounts = [node.mountOf('/data/db', {})].map((mount) => ({ ...mount, readOnly: false }))
  const { containerId } = await node.run('mongo:8', { mounts })
  await node.kernel.runFor(2_000)
  const shell = async (...scripts: readonly string[]): Promise<string> => {
    const { out, err } = await node.exec(
      containerId,
      'mongosh',
      '--quiet',
      ...scripts.flatMap((script) => ['--eval', script]),
    )
    return (out + err).replace(/\b[0-9a-f]{24}\b/g, 'id')
  }
  expect(
    await shell("db.fruit.insertMany([{ name: 'pear', price: 3 }, { name: 'fig', price: 8, tags: ['dry'] }])"),
  ).toBe("{\n  acknowledged: true,\n  insertedIds: {\n    '0': ObjectId('id'),\n    '1': ObjectId('id')\n  }\n}\n")
  expect(await shell('db.fruit.find({ price: { $gt: 5 } }, { _id: 0 })')).toBe(
    "[ { name: 'fig', price: 8, tags: [ 'dry' ] } ]\n",
  )
  expect(
    await shell(
      "db.fruit.updateOne({ name: 'pear' }, { $inc: { price: 2 }, $push: { tags: 'ripe' } })",
      "db.fruit.findOne({ tags: 'ripe' }).price",
    ),
  ).toBe(
    '{\n  acknowledged: true,\n  insertedId: null,\n  matchedCount: 1,\n  modifiedCount: 1,\n  upsertedCount: 0\n}\n5\n',
  )
  expect(
    await shell("db.fruit.aggregate([{ $group: { _id: null, sum: { $sum: '$price' }, names: { $push: '$name' } } }])"),
  ).toBe("[ { _id: null, sum: 13, names: [ 'pear', 'fig' ] } ]\n")
  expect(
    await shell('db.fruit.createIndex({ name: 1 }, { unique: true })', "db.fruit.insertOne({ name: 'fig' })"),
  ).toBe(
    'name_1\nMongoServerError: E11000 duplicate key error collection: test.fruit index: name_1 dup key: { name: "fig" }\n',
  )
  // A loop can make repeated server calls and use the result of each.
  expect(
    await shell(
      'let seen = 0; for (let at = 0; at < 5; at++) { db.numbers.insertOne({ at }); seen += db.numbers.countDocuments() } print(seen); db.numbers.deleteMany({ at: { $lt: 3 } }).deletedCount',
    ),
  ).toBe('15\n3\n')
  const { out } = await node.exec(
    containerId,
    'sh',
    '-c',
    "printf 'use shop\\ndb.carts.insertOne({\\n _id: 1 })\\nshow collections\\nrs.status()\\n' | mongosh --quiet",
  )
  expect(out).toBe(
    'test> switched to db shop\nshop> ... { acknowledged: true, insertedId: 1 }\nshop> carts\nshop> shop> \n',
  )
  await node.settle(node.client.stopContainer(containerId, 30))
  const again = await node.run('mongo:4.4', { mounts })
  await node.kernel.runFor(2_000)
  expect((await node.exec(again.containerId, 'mongo', '--quiet', 'shop', '--eval', 'db.carts.find()')).out).toBe(
    '{ "_id" : 1 }\n',
  )
})

test('a root user from the environment has to log in', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('mongo', {
    env: [
      { name: 'MONGO_INITDB_ROOT_USERNAME', value: 'root' },
      { name: 'MONGO_INITDB_ROOT_PASSWORD', value: 'secret' },
    ],
  })
  await node.kernel.runFor(12_000)
  const ask = async (...login: readonly string[]): Promise<string> => {
    const { out, err } = await node.exec(
      containerId,
      'mongosh',
      '--quiet',
      ...login,
      '--eval',
      'db.items.countDocuments()',
    )
    return out + err
  }
  expect(await ask()).toBe('MongoServerError[Unauthorized]: Command aggregate requires authentication\n')
  expect(await ask('-u', 'root', '-p', 'wrong')).toBe('MongoServerError: Authentication failed.\n')
  expect(await ask('mongodb://root:secret@localhost:27017/shop?authSource=admin')).toBe('0\n')
})

test('members of a replica set: one writes, the others follow, and one of those takes over', async () => {
  const node = new NodeUnderTest()
  const members: Awaited<ReturnType<NodeUnderTest['run']>>[] = []
  for (let at = 0; at < 3; at++)
    members.push(await node.run('mongo', { command: ['mongod', '--replSet', 'rs0', '--bind_ip', '0.0.0.0'] }))
  await node.kernel.runFor(2_000)
  const on = async (at: number, script: string): Promise<string> => {
    const { out, err } = await node.exec(members[at]!.containerId, 'mongosh', '--quiet', '--eval', script)
    return (out + err).trim()
  }
  expect(await on(0, 'rs.status()')).toBe('MongoServerError[NotYetInitialized]: no replset config has been received')
  expect(
    await on(
      0,
      `rs.initiate({ _id: 'rs0', members: [${members.map(({ ip }, _id) => `{ _id: ${_id}, host: '${ip}:27017' }`).join()}] })`,
    ),
  ).toBe('{ ok: 1 }')
  await node.kernel.runFor(2_000)
  expect(await on(0, 'db.a.insertOne({ _id: 7 }); rs.status().members.map((each) => each.stateStr)')).toBe(
    "[ 'PRIMARY', 'SECONDARY', 'SECONDARY' ]",
  )
  await node.kernel.runFor(100)
  expect(await on(1, 'db.a.find()')).toBe('[ { _id: 7 } ]')
  expect(await on(1, 'db.a.insertOne({})')).toBe('MongoServerError[NotWritablePrimary]: not primary')
  await node.settle(node.client.stopContainer(members[0]!.containerId, 30))
  await node.kernel.runFor(15_000)
  expect(await on(1, 'db.a.insertOne({ _id: 8 }); db.hello().isWritablePrimary')).toBe('true')
  expect(await on(2, 'db.a.countDocuments()')).toBe('2')
})
