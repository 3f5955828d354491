const { facts, host } = require('./internal/host.cjs')

/** @template T @param {string} name @param {T} value */
function fixed(name, value) {
  host('note', name, 'it returns fixed figures')
  return value
}
const homedir = () => process.env.HOME ?? '/root'
/** @param {string} address @param {string} netmask @param {number} bits */
const interfaceOf = (address, netmask, bits) => [
  { address, netmask, family: 'IPv4', internal: bits === 8, cidr: `${address}/${bits}` },
]

module.exports = {
  EOL: '\n',
  devNull: '/dev/null',
  constants: { signals: facts.signals, errno: {} },
  hostname: () => facts.hostname,
  platform: () => 'linux',
  type: () => 'Linux',
  arch: () => 'x64',
  machine: () => 'x86_64',
  endianness: () => 'LE',
  release: () => facts.release,
  version: () => '#1 SMP',
  uptime: () => (Date.now() - facts.bootedAt) / 1000,
  totalmem: () => facts.memoryBytes,
  freemem: () => fixed('os.freemem', Math.round(facts.memoryBytes * 0.62)),
  loadavg: () => fixed('os.loadavg', [0.08, 0.06, 0.01]),
  availableParallelism: () => facts.cpus,
  cpus: () =>
    Array.from({ length: facts.cpus }, () => ({
      model: 'Virtual CPU',
      speed: 2400,
      get times() {
        return fixed('CPU time in os.cpus', { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 })
      },
    })),
  homedir,
  tmpdir: () => process.env.TMPDIR ?? '/tmp',
  userInfo: () => ({
    uid: facts.uid,
    gid: facts.gid,
    username: facts.uid === 0 ? 'root' : 'node',
    homedir: homedir(),
    shell: null,
  }),
  networkInterfaces: () => ({
    lo: interfaceOf('127.0.0.1', '255.0.0.0', 8),
    eth0: interfaceOf(facts.address, '255.255.255.0', 24),
  }),
}
