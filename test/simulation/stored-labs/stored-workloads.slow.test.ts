import { beforeAll, expect, test } from 'vitest'
import { controlPlaneLab, pki } from '../support/control-plane-lab.ts'

let lab: Awaited<ReturnType<typeof controlPlaneLab>>
beforeAll(async () => {
  lab = await controlPlaneLab()
})

const etcdctl = `etcdctl --cacert ${pki}/etcd/ca.crt --cert ${pki}/etcd/server.crt --key ${pki}/etcd/server.key`
const appArmor = 'container.apparmor.security.beta.kubernetes.io'
const seccomp = 'seccomp.security.alpha.kubernetes.io/pod'
/** Turns a valid object into one that only 0.4.0 and earlier accepted. */
const asEarlier = `sed -e 's|"stale"|"${appArmor}/gone"|g; s|"strict"|"${seccomp}"|g; s|"7m"|"500u"|g; s|Etc/UTC|utc|'`

const template = (app: string, spec = {}, args = ['sleep', '9d']) => ({
  metadata: { labels: { app }, annotations: { stale: 'runtime/default', strict: 'invalid' } },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'c', image: 'busybox', args, resources: { requests: { cpu: '7m' } } }],
    ...spec,
  },
})

/** Writes a defaulted object straight to etcd, where an earlier release would have left it. */
async function store(apiVersion: string, kind: string, name: string, body: { metadata?: object; spec: object }) {
  const manifest = JSON.stringify({ apiVersion, kind, ...body, metadata: { ...body.metadata, name } })
  const defaulted = `echo '${manifest}' | kubectl create --dry-run=server -o json -f - | ${asEarlier}`
  expect(await lab.run(`${defaulted} | ${etcdctl} put /registry/${kind.toLowerCase()}s/default/${name}`)).toBe('OK\n')
}

const running = (app: string, count: number) =>
  lab.eventually(`kubectl get pods -l app=${app} --no-headers`, new RegExp(`^(\\S+ +1/1 +Running +0 .*\\n){${count}}$`))

test('a stored pod that the rules now refuse runs, takes updates and is deleted', async () => {
  await store('v1', 'Pod', 'solo', template('solo'))
  await running('solo', 1)
  expect(await lab.run('kubectl label pod solo tier=old')).toMatch(
    /labeled.*container not found \(allowed only because/s,
  )
  expect(await lab.run('kubectl set image pod/solo c=busybox:1.37')).toContain('image updated')
  expect(await lab.run(`kubectl annotate --overwrite pod solo ${seccomp}=other`)).toContain('is invalid')
  expect(await lab.run('kubectl delete pod solo')).toContain('deleted')
})

test.each(['Deployment', 'StatefulSet', 'DaemonSet'])('a stored %s keeps creating its pods', async (kind) => {
  const name = kind.toLowerCase()
  await store('apps/v1', kind, name, { spec: { selector: { matchLabels: { app: name } }, template: template(name) } })
  await running(name, 1)
  const count = kind === 'DaemonSet' ? 1 : 2
  if (count > 1) expect(await lab.run(`kubectl scale ${name} ${name} --replicas ${count}`)).toContain('scaled')
  await running(name, count)
  await lab.run(`kubectl delete pods -l app=${name}`)
  await running(name, count)
  if (kind === 'Deployment') expect(await lab.run('kubectl get rs -o name')).toMatch(/^replicaset.*\n$/)
  expect(await lab.run(`kubectl rollout restart ${name} ${name}`)).toContain('restarted')
  await lab.eventually(`kubectl rollout status ${name} ${name} --watch=false`, /successfully rolled out|complete/)
  await running(name, count)

  // The same template is refused anywhere else, even with the stored workload as its owner's name.
  const orphan = `kubectl get pods -l app=${name} -o json | sed 's/"uid": "./"uid": "z/' | kubectl create --dry-run=server -f -`
  expect(await lab.run(orphan)).toMatch(/is invalid.*container not found/s)
  await lab.run(`kubectl delete ${name} ${name} --cascade=foreground`)
  await lab.eventually(`kubectl get ${name},pods -l app=${name}`, /No resources found/)
})

test('a stored CronJob still completes its Jobs, in a time zone that is now refused', async () => {
  const jobTemplate = { spec: { template: template('tick', { restartPolicy: 'Never' }, ['true']) } }
  await store('batch/v1', 'CronJob', 'tick', { spec: { schedule: '* * * * *', timeZone: 'Etc/UTC', jobTemplate } })
  await lab.eventually('kubectl get jobs', /tick-\d+ +Complete/)
  expect(await lab.run(`kubectl patch cronjob tick -p '{"spec":{"suspend":true}}'`)).toContain('patched')
  expect(await lab.run('kubectl delete cronjob tick')).toContain('deleted')
})
