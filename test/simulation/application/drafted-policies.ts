import { expect } from 'vitest'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { applicationOf } from '../../../main/explain/application/build.ts'
import { policyEffect } from '../../../main/explain/application/policies-effect.ts'
import { draftPolicies } from '../../../main/explain/application/policies.ts'
import { workloadsOf } from '../../../main/explain/application/workloads.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { dnsResolver } from '../../../main/node/network/dns/client.ts'
import { generatedApplication } from '../../support/application/generated-application.ts'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'

const yamlOf = (objects: readonly object[]): string => objects.map((each) => formatYaml(each)).join('---\n')

/** Runs a generated application, applies its draft, and sends a packet between every pair of workloads. */
export async function checkDraftedPolicies(size: number, seed: number): Promise<void> {
  const generated = generatedApplication(size, seed)
  const lab = await bootedLab({ seed, workers: 2, freeze: false })
  const { cluster } = lab
  const { ok } = adminShell(() => lab)
  // A CronJob needs a pod that stays.
  const manifests = yamlOf(generated.manifests)
    .replaceAll(/0 3 \* \* \*/g, '0-59 * * * *')
    .replaceAll(/- ["']5["']/g, '- "100000"')
    .replaceAll(/replicas: \d+/g, 'replicas: 2')
  await ok(`${apply(sample('ingress-nginx.yaml'))}
    kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller; sleep 5
    ${apply(manifests)}sleep 90`)

  const before = labSnapshot(cluster)
  const namespaces = [...new Set(generated.workloads.map(({ namespace }) => namespace))]
  const draft = draftPolicies(applicationOf(before), before, namespaces)
  const foretold = policyEffect(draft, before).closed.flatMap(({ to, from }) =>
    to.namespace ? from.map((each) => `${each.namespace}/${each.name}>${to.namespace}/${to.name}`) : [],
  )
  await ok(`${apply(yamlOf(draft.policies))}sleep 3`)

  const snapshot = labSnapshot(cluster)
  const ends = generated.workloads.map((workload) => {
    const pods = workloadsOf(snapshot)
      .byId.get(workload.id)!
      .pods.filter(({ status }) => status?.phase === 'Running')
    const service = snapshot.get('Service', workload.name, workload.namespace)
    return { ...workload, service, stacks: pods.map(({ status }) => cluster.network.stackAt(status!.podIP!)!) }
  })
  const dns = snapshot.get('Service', 'kube-dns', 'kube-system')!.spec!.clusterIP!
  const ingresses = snapshot.list('Ingress')
  const node = snapshot.list('Node')[1].status!.addresses![0].address
  const [connected, dropped]: string[][] = [[], []]
  for (const from of ends) {
    const [stack] = from.stacks
    for (const to of ends.filter(({ port }) => port !== undefined)) {
      if (to === from) continue
      const name = `${to.name}.${to.namespace}.svc.cluster.local`
      const { answers } = await lab.settle(dnsResolver.query(stack, dns, { name, type: 'A' }))
      const viaService = cluster.network.follow(stack, { address: answers[0].data, port: to.port! })
      const direct = cluster.network.follow(stack, { address: to.stacks[0].address, port: 80 })
      expect(direct.outcome).toBe(viaService.outcome)
      if (direct.outcome === 'connected') connected.push(`${from.id}>${to.id}`)
      else if (direct.obstacle?.type === 'policy')
        dropped.push(`${from.namespace}/${from.name}>${to.namespace}/${to.name}`)
      else expect.fail(`${from.id}>${to.id}: ${direct.obstacle?.type}`)
    }
    if (from.kind === 'StatefulSet')
      expect(cluster.network.follow(stack, { address: from.stacks[1].address, port: 80 }).outcome).toBe('connected')
    const nodePort = from.service?.spec?.ports?.[0].nodePort
    for (let count = 0; nodePort && count < 4; count++) await ok(`curl -sf -m 2 -o /dev/null ${node}:${nodePort}`)
  }
  expect(connected.sort()).toEqual(generated.calls.toSorted())
  expect(dropped.sort()).toEqual(foretold.sort())

  for (const { metadata } of ingresses) {
    const target = { kind: 'Ingress', namespace: metadata.namespace!, name: metadata.name } as const
    const { id } = await lab.settle(cluster.load.start({ target, rate: 5 }))
    await cluster.kernel.runFor(7_000)
    expect(cluster.load.results({ id })[0].summary).toMatchObject({ failed: 0, ok: expect.toSatisfy((ok) => ok > 20) })
    await lab.settle(cluster.load.remove(id))
  }
  expect(applicationOf(labSnapshot(cluster)).calls.filter(({ stop }) => stop)).toEqual([])
}
