import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { orrery, root, startLab } from '../support/lab-process.ts'

const test = testThatNeeds('tar')

// Orrery 0.4.0 started this lab three times, with throwaway keys. Start N added the Deployment dN, ten ConfigMaps, and
// the pod keeperN with a claim. keeper2 has the UID of a pod of d1, and is Pending, as is one pod of d2.
const fixture = readFileSync(join(root, 'test/e2e/fixtures/duplicate-uids-lab.tar.gz'))

test(
  'a lab with duplicate UIDs recovers, loses nothing and says so',
  { timeout: 300_000 },
  async ({ onTestFinished }) => {
    const home = mkdtempSync(join(tmpdir(), 'orrery-uids-'))
    onTestFinished(() => rmSync(home, { recursive: true }))
    mkdirSync(join(home, 'labs'))
    execFileSync('tar', ['-xzf', '-'], { cwd: join(home, 'labs'), input: fixture })
    const lab = await startLab(['--headless', '--lab', 'damaged', '--speed', '30'], { home })
    const script = `sleep 30; kubectl wait --for=condition=Ready pods --all --timeout=180s | wc -l
    kubectl get all,configmaps,pvc,pv,events -A --no-headers -o custom-columns=:.metadata.uid | sort | uniq -d
    kubectl get configmaps -o name | grep -c /c
    kubectl get pod d2-6d65cdcff4-hz4c8 keeper2 -o name
    for n in 1 3; do kubectl exec keeper$n -- cat /data/file; done`
    const environment = { ORRERY_HOME: home, ORRERY_LAB: 'damaged' }
    const outcome = await orrery(['ssh', 'controlplane', script], environment).finally(() => lab.stop())
    expect(outcome).toEqual({
      code: 0,
      stderr: '',
      stdout: '93\n30\npod/d2-6d65cdcff4-hz4c8\npod/keeper2\nkept1\nkept3\n',
    })
    expect(lab.stderr()).toMatch(/Repaired duplicate UIDs.*Pod default\/keeper2/)
  },
)
