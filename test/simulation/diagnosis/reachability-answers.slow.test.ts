import { expect, test } from 'vitest'
import type { Namespace, NetworkPolicy, Pod } from '../../../main/api/generated/types.ts'
import { networkPolicyKind } from '../../../main/api/kinds/networking/network-policy.ts'
import { Random } from '../../../main/kernel/random.ts'
import { checkConnection } from '../../../renderer/objects/answers/reachability/connection.ts'
import { Peers } from '../../../renderer/objects/answers/reachability/peers.ts'
import { sideOf } from '../../../renderer/objects/answers/reachability/sides.ts'
import { randomPolicy } from '../support/random-policy.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const ports = [80, 8080]

test('on seeded policies, the answer equals what a connection does', async () => {
  const lab = await bootedLab()
  async function kubectl(line: string): Promise<string> {
    const { out, err, code } = await runOnMachine(lab, `kubectl ${line}`, 'controlplane')
    expect(code, err).toBe(0)
    return out
  }
  const list = async <T>(what: string): Promise<T[]> =>
    (JSON.parse(await kubectl(`get ${what} -A -o json`)) as { items: T[] }).items
  for (const team of ['a', 'b']) await kubectl(`create ns ${team} && kubectl label ns ${team} team=${team}`)
  await lab.cluster.kernel.runFor(20_000)
  for (const [index, [namespace, app]] of ['aa', 'ab', 'aa', 'ba', 'bb', 'ba'].entries()) {
    const command = ['sh', '-c', 'httpd -f -p 8080 & httpd -f -p 80']
    const containers = [
      { name: 'c', image: 'busybox', command, ports: [{ name: 'web', containerPort: ports[index % 2] }] },
    ]
    const spec = { nodeName: `worker-${index < 2 ? 1 : 2}`, hostNetwork: index === 5, containers }
    await kubectl(
      `run p${index} -n ${namespace} --image=busybox -l app=${app},peer=yes --overrides='${JSON.stringify({ spec })}'`,
    )
  }
  await kubectl('wait pod -A -l peer --for=condition=Ready --timeout=50s')
  const [pods, namespaces] = [await list<Pod>('pods -l peer'), await list<Namespace>('ns')]
  const probes = `for ip in ${pods.map(({ status }) => status!.podIP).join(' ')}; do for port in ${ports.join(' ')}; do (nc -z -w 1 $ip $port && echo $ip:$port) & done; done; wait`

  const counts = { open: 0, closed: 0 }
  for (let seed = 1; seed <= 12; seed++) {
    const random = new Random(seed)
    await kubectl('delete netpol -A --all')
    for (const name of ['x', 'y', 'z'])
      await lab.settle(lab.client.create(networkPolicyKind, randomPolicy(random, name, pods)))
    await lab.cluster.kernel.runFor(1_000)
    const peers = new Peers(await list<NetworkPolicy>('netpol'), namespaces)
    for (const from of pods) {
      const reached = (
        await kubectl(`exec -n ${from.metadata.namespace} ${from.metadata.name} -- sh -c '${probes}'`)
      ).split(/\s+/)
      for (const to of pods) {
        const label = `seed ${seed}: ${from.metadata.name} to ${to.metadata.name}`
        const allows = (number: number, protocol = 'tcp'): boolean =>
          checkConnection(peers.of(from), peers.of(to), { protocol, number }).every(({ allowed }) => allowed)
        const open = ports.filter((port) => reached.includes(`${to.status!.podIP}:${port}`))
        expect(
          ports.filter((port) => allows(port)),
          label,
        ).toEqual(open)
        counts.open += open.length
        counts.closed += ports.length - open.length
        if (from === to || from.spec!.hostNetwork || to.spec!.hostNetwork) continue
        for (const [direction, own, other] of [
          ['ingress', to, from],
          ['egress', from, to],
        ] as const) {
          const { denied } = sideOf(
            direction,
            peers.of(own),
            peers.classes(
              peers.of(own),
              pods.filter((pod) => pod !== own),
            ),
          )
          expect(
            denied.some(({ peer }) => peer.workloads.has(other.metadata.name)),
            `${label}, as drawn`,
          ).toBe(open.length === 0 && !allows(80, 'udp'))
        }
      }
    }
  }
  expect(Math.min(counts.open, counts.closed)).toBeGreaterThan(200)
})
