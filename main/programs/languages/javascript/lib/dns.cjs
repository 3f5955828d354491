const { codedError, host, unsupported } = require('./internal/host.cjs')
const { errorOf } = require('./internal/network.cjs')
const { refusing } = require('./internal/unsimulated.cjs')

/** @param {string} name */
const relative = (name = '') => name.replace(/\.$/, '')

/** Turns a record's text into Node's value. @type {Record<string, (data: string) => unknown>} */
const readers = {
  A: String,
  AAAA: String,
  CNAME: relative,
  NS: relative,
  PTR: relative,
  TXT: (data) => [data.replace(/^"|"$/g, '')],
  SRV: (data) => {
    const [priority, weight, port, name] = data.split(' ')
    return { name: relative(name), port: Number(port), priority: Number(priority), weight: Number(weight) }
  },
}

/** @param {string} name @param {number | { family?: number, all?: boolean }} [options] */
async function lookup(name, options) {
  const { family, all } = typeof options === 'number' ? { family: options, all: false } : (options ?? {})
  /** @type {readonly string[]} */
  const addresses = await new Promise((resolve, reject) =>
    host('lookUp', name, (failure, found = []) => (failure ? reject(errorOf(failure)) : resolve(found))),
  )
  const found = addresses
    .map((address) => ({ address, family: address.includes(':') ? 6 : 4 }))
    .filter((each) => (family !== 4 && family !== 6) || each.family === family)
  if (found.length === 0) throw codedError('ENOTFOUND', `getaddrinfo ENOTFOUND ${name}`, Error)
  return all ? found : found[0]
}

/** @param {string} name */
function resolve(name, type = 'A') {
  const read = readers[type]
  if (!read) throw unsupported(`DNS query of type ${type}`)
  return new Promise((resolve, reject) =>
    host('queryRecords', name, type, (failure, found = []) =>
      failure ? reject(errorOf(failure)) : resolve(found.map(read)),
    ),
  )
}

/** @type {Record<string, (...given: any[]) => Promise<any>>} */
const queries = {
  lookup,
  resolve,
  reverse: (address) => resolve(`${address.split('.').reverse().join('.')}.in-addr.arpa`, 'PTR'),
}
for (const [name, type] of [['4', 'A'], ['6', 'AAAA'], ['Cname'], ['Mx'], ['Ns'], ['Ptr'], ['Soa'], ['Srv'], ['Txt']])
  queries[`resolve${name}`] = (hostname) => resolve(hostname, type ?? name?.toUpperCase())

const shared = {
  getServers: () => host('nameServers'),
  ...refusing('dns', 'Resolver lookupService setServers'),
  // A lookup gives addresses of one family, so their order cannot differ.
  setDefaultResultOrder() {},
}

/** @param {(...given: any[]) => Promise<any>} query */
function withCallback(query) {
  /** @param {any[]} given */
  const call = (...given) => {
    const done = given.pop()
    query(...given).then(
      (found) => process.nextTick(done, null, ...(Array.isArray(found) ? [found] : [found.address, found.family])),
      (error) => process.nextTick(done, error),
    )
  }
  return Object.assign(call, { [Symbol.for('nodejs.util.promisify.custom')]: query })
}

module.exports = {
  ...shared,
  ...Object.fromEntries(Object.entries(queries).map(([name, query]) => [name, withCallback(query)])),
  promises: { ...shared, ...queries },
  ADDRCONFIG: 32,
  V4MAPPED: 8,
}
