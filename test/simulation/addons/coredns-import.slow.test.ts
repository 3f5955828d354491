import { beforeAll, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
})

test('CoreDNS starts without the files of a pattern, and reloads when one appears', async () => {
  const volume = { name: 'custom', configMap: { name: 'coredns-custom', optional: true } }
  const patch = [
    { op: 'add', path: '/spec/template/spec/volumes/-', value: volume },
    {
      op: 'add',
      path: '/spec/template/spec/containers/0/volumeMounts/-',
      value: { name: 'custom', mountPath: '/etc/coredns/custom' },
    },
  ]
  await ok(`k='kubectl -n kube-system'
    $k get configmap coredns -o jsonpath={.data.Corefile} >Corefile; echo 'import custom/*.server' >>Corefile
    $k create configmap coredns --from-file=Corefile --dry-run=client -o yaml | $k replace -f -
    $k patch deployment coredns --type=json -p '${JSON.stringify(patch)}'
    $k rollout status deployment/coredns --timeout=3m; sleep 20`)
  expect(await ok('kubectl -n kube-system logs deployment/coredns')).toContain(
    '[WARNING] No files matching import glob pattern: custom/*.server',
  )
  await ok(`printf 'corp.test {\\n hosts {\\n 10.1.2.3 db.corp.test\\n }\\n}\\n' >corp.server
    kubectl -n kube-system create configmap coredns-custom --from-file=corp.server; sleep 150`)
  expect(await ok('dig +short db.corp.test @10.96.0.10')).toBe('10.1.2.3')
})
