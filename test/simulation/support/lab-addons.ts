import type { ClusterSpec } from '../../../main/cluster/spec/spec.ts'
import { Addons } from '../../../main/lab/addons/addons.ts'
import { productFolder } from '../../../main/lab/host/paths.ts'
import { ObjectClient } from '../../../main/addons/shared/object-client.ts'
import type { AddonName } from '../../../preload/contract/addons.ts'
import type { SimulatedLab } from './simulated-lab.ts'

export function addonsOf(lab: SimulatedLab, spec: ClusterSpec): Addons {
  const client = new ObjectClient(
    async ({ method, path, headers, body }) => {
      const response = await lab.client.raw(method, path, body ? (JSON.parse(body) as object) : undefined, headers)
      const text =
        response.body instanceof Uint8Array ? new TextDecoder().decode(response.body) : JSON.stringify(response.body)
      return { status: response.status, headers: {}, body: text }
    },
    () => new Promise<void>((resolve) => lab.cluster.kernel.schedule(200, resolve)),
  )
  return new Addons(client, productFolder(), spec)
}

/** Resolves when the add-on's pods are available. */
export async function enableAddon(lab: SimulatedLab, addons: Addons, name: AddonName): Promise<void> {
  await lab.settle(addons.enable(name))
  await lab.until(async () => (await addons.list()).some((each) => each.name === name && each.status === 'enabled'))
}
