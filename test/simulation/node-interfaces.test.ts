import { beforeAll, describe, expect, test } from 'vitest'
import { adminShell } from './admin-shell.ts'
import { bootedLab, type SimulatedLab } from './simulated-lab.ts'

let lab: SimulatedLab
const { ok, fails } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  return () => lab.cluster.stop()
})

describe('installing tools', () => {
  const binary = (name: string) => `cd $(mktemp -d); printf '\\177ELF\\2\\1\\1\\0' >${name}; chmod +x ${name}`

  test.each(['cp', 'mv', 'install -m 0755'])('a downloaded kubectl works after %s', async (install) => {
    const output = await ok(`${binary('kubectl')}; ${install} kubectl /usr/local/bin/
      kubectl get nodes -o name; kubectl get nodes -o name; rm /usr/local/bin/kubectl`)
    expect(output).toContain('node/worker-1')
    expect(output.match(/orrery: the downloaded release of kubectl is not simulated/g)).toHaveLength(1)
  })

  test('other native binaries do not run', async () => {
    expect(await fails(`${binary('other')}; ./other`)).toMatch(/Exec format error|not simulated/)
  })

  test('apt installs clients, and says where another version stands in', async () => {
    expect(await ok('apt-get install -y redis-tools colordiff helm; dpkg -l redis-tools; redis-cli --version')).toMatch(
      /ii {2}redis-tools[^]*redis-cli 7/,
    )
    expect(await ok('apt-get install -y mongodb-mongosh=1.0; mongosh --version')).toMatch(/version 2\S+ stands in/)
    expect(await fails('apt-get install -y gcc')).not.toContain('Unable to locate')
  })

  test.each(['file', 'tcpdump', 'kube-bench', 'lsblk'])('the missing command %s has a note', async (name) => {
    expect(await fails(name)).toMatch(new RegExp(`^orrery: the command ${name} is not simulated: (?!.*This computer)`))
  })
})
