import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { bannedNamesIn, checkLayers, importsOf, listSources, violationsIn } from './layers.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

describe('layers', () => {
  test('no file imports from a forbidden layer', () => {
    expect(listSources(root, ['main']).length).toBeGreaterThan(20)
    expect(checkLayers(root).map((v) => `${v.file}:${v.line} "${v.imported}" -> ${v.instead}`)).toEqual([])
  })

  test.each([
    ['main/kernel/x.ts', `import { y } from '../api/kinds/kind.ts'`],
    ['main/api/machinery/x.ts', `import { y } from 'node:fs'`],
    ['main/control-plane/scheduler/x.ts', `import { y } from '../controllers/y.ts'`],
    ['main/control-plane/controllers/job/x.ts', `import { y } from '../deployment/y.ts'`],
    ['main/node/kubelet/x.ts', `import { y } from '../runtime/runtime.ts'`],
    ['renderer/x.ts', `const y = await import('../main/lab/open-lab.ts')`],
    ['main/desktop/x.ts', `import {\n  y,\n} from '../cluster/cluster.ts'`],
    ['main/explain/observer/x.ts', `import type { Cluster } from '../../cluster/cluster.ts'`],
    ['main/cluster/x.ts', `import { y } from './console/y.ts'`],
    ['main/cluster-thread/disk-storage/x.ts', `import { y } from '../thread.ts'`],
    ['renderer/x.ts', `import { y } from '../main/explain/story/story.ts'`],
    ['main/cluster/x.ts', `import { y } from '../cluster-thread/thread.ts'`],
    ['main/lab/x.ts', `import { Cluster } from '../cluster/cluster.ts'`],
    ['main/addons/metallb/x.ts', `import { y } from '../gateway-api/y.ts'`],
    ['main/addons/shared/x.ts', `import { y } from '../csi/y.ts'`],
    ['main/addons/csi/x.ts', `import { y } from '../table.ts'`],
    ['main/addons/csi/x.ts', `import type { Y } from '../../cluster/spec/spec.ts'`],
    ['main/addons/csi/x.ts', `import type { Y } from '../../lab/addons/addons.ts'`],
    ['main/cluster/x.ts', `import { y } from '../addons/csi/addon.ts'`],
    ['main/lab/x.ts', `import { y } from '../addons/csi/catalogue.ts'`],
  ])('%s may not %s', (file, text) => {
    expect(violationsIn(file, text)).toHaveLength(1)
  })

  test.each([
    ['main/control-plane/apiserver/x.ts', `import type { EtcdClient } from '../etcd/client.ts'`],
    ['main/control-plane/controllers/job/x.ts', `import { y } from '../framework/y.ts'`],
    ['main/kernel/host.node.ts', `import { readFileSync } from 'node:fs'`],
    ['renderer/x.ts', `import { z } from '../main/api/kinds/registry.ts'`],
    ['main/addons/csi/x.ts', `import { y } from '../shared/y.ts'`],
    ['main/cluster/x.ts', `import { y } from '../addons/table.ts'`],
  ])('%s may %s', (file, text) => {
    expect(violationsIn(file, text)).toEqual([])
  })

  test('wall clocks are banned in simulation code, except in comments and *.node.ts files', () => {
    expect(bannedNamesIn('main/kernel/x.ts', 'const t = Date.now()')).toHaveLength(1)
    expect(bannedNamesIn('main/experiments/replay/x.ts', 'const t = Date.now()')).toHaveLength(1)
    expect(bannedNamesIn('main/node/x.ts', '// Date.now() is the wall')).toEqual([])
    expect(bannedNamesIn('main/kernel/x.node.ts', 'const t = Date.now()')).toEqual([])
  })

  test('imports are found in every form', () => {
    expect(
      importsOf(`import 'a'\nexport { b } from 'b'\nimport type { c } from "c"\nconst d = import('d')`).map(
        (found) => found.imported,
      ),
    ).toEqual(['a', 'b', 'c', 'd'])
  })
})
