import { isIP, type LookupFunction } from 'node:net'

/** Makes a socket connect to addresses that were checked. The name is not resolved again, so it cannot change. */
export function pinnedLookup(addresses: readonly string[]): LookupFunction {
  const all = addresses.map((address) => ({ address, family: isIP(address) }))
  // Like a resolver, it answers later: an immediate failure to connect would come before the socket has a listener.
  return (_, options, done) =>
    void setImmediate(() => (options.all ? done(null, all) : done(null, all[0]!.address, all[0]!.family)))
}
