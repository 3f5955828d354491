import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readReplayFile } from '../../../main/lab/rehearsal/replay-file.ts'
import { findMoment } from '../../../main/lab/rehearsal/replay-lab.ts'
import { orrery, root } from '../support/lab-process.ts'

/** The replaced variable changes the template's hash, and so the names of the pods. */
const manifests = `
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {PASSWORD: lantern-ferret-61}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: main
          image: example/shop:1
          ports: [{containerPort: 80}]
          envFrom: [{secretRef: {name: db}}]
          env: [{name: CACHE, value: "redis://:walnut-heron-27@cache"}]
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}`

test('a replay without its passwords pauses where the rehearsal did', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-replays-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [app, replays] = [join(folder, 'app.yaml'), join(folder, 'replays')]
  writeFileSync(app, `# The shop${manifests}`)
  const flags = ['--scenario=delete-pod,rolling-restart,drain', '--seeds=1', '--jobs=1', '--no-fixes']
  const { stderr } = await orrery(['rehearse', app, ...flags, '--save-replays', replays], { ORRERY_HOME: folder })
  expect(stderr).toContain('Passwords were replaced in Secret/db, Deployment/web.')
  for (const name of readdirSync(replays)) {
    expect(readFileSync(join(replays, name), 'utf8')).not.toMatch(/ferret|heron/)
    const file = readReplayFile(join(replays, name))
    expect
      .soft(await findMoment(file, { product: root, release: file.release }), name)
      .toEqual({ pauseAtMs: file.pauseAtMs, text: expect.any(String) })
  }
}, 300_000)
