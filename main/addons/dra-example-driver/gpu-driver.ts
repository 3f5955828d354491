import type { DeviceAllocationConfiguration, ResourceClaim } from '../../api/generated/types.ts'
import { RpcError, type RpcService } from '../../api/contracts/csi.ts'
import type { Process } from '../../kernel/machine.ts'
import type { DraMethods, DriverClaim, PreparedDevice } from '../../node/dra.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { DeviceFiles } from './device-files.ts'
import { gpuEnvironment } from './gpu-environment.ts'

export interface GpuDriverOptions {
  readonly driver: string
  readonly nodeName: string
  readonly files: FileSystem
  readonly journal: Process['journal']
  /** The directory in which the container runtime looks for CDI spec files. */
  readonly cdiRoot: string
  readonly isHere: (device: string) => boolean
  readonly readClaim: (claim: DriverClaim) => Promise<ResourceClaim>
}

/** The kubelet plugin of the example DRA driver. It prepares GPUs for claims by writing CDI spec files. */
export function gpuDriver({
  driver,
  nodeName,
  files,
  journal,
  cdiRoot,
  isHere,
  readClaim,
}: GpuDriverOptions): RpcService {
  const specs = new DeviceFiles(files, cdiRoot, `k8s.${driver}/gpu`)
  specs.write('common', [
    { name: 'common', env: [`KUBERNETES_NODE_NAME=${nodeName}`, `DRA_RESOURCE_DRIVER_NAME=${driver}`] },
  ])

  const prepare = ({ metadata, status }: ResourceClaim): PreparedDevice[] => {
    const { results = [], config = [] } = status!.allocation!.devices ?? {}
    const own = results.filter((result) => result.driver === driver)
    const isAdmin = results.some(({ adminAccess }) => adminAccess)
    const devices = own.map((result) => {
      const { device, pool, request, shareID: shareId } = result
      if (!isHere(device)) throw new Error(`requested device is not allocatable: ${device}`)
      const name = `${metadata.uid}-${device}${shareId === undefined ? '' : `-${shareId}`}`
      const about = [
        `GPU_DEVICE_${device.replaceAll('-', '_').toUpperCase()}_RESOURCE_CLAIM=${metadata.uid}`,
        `DRA_ADMIN_ACCESS=${isAdmin}`,
      ]
      const prepared = {
        requestNames: [request.split('/')[0]!],
        poolName: pool,
        deviceName: device,
        cdiDeviceIds: [specs.nameOf('common'), specs.nameOf(name)],
        ...(shareId !== undefined && { shareId }),
      }
      return { name, env: [...about, ...gpuEnvironment(result, parametersFor(config, driver, request))], prepared }
    })
    specs.write(metadata.uid!, devices)
    return devices.map(({ prepared }) => prepared)
  }

  const methods: {
    readonly [Method in keyof DraMethods]: (request: DraMethods[Method][0]) => Promise<DraMethods[Method][1]>
  } = {
    async NodePrepareResources({ claims }) {
      const current = await Promise.all(claims.map(readClaim))
      journal.info('PrepareResourceClaims is called', { numClaims: claims.length })
      const answers = claims.map(({ uid, namespace, name }, index) => {
        journal.info('Preparing claim', { uid, namespace, name })
        try {
          const devices = prepare(current[index]!)
          journal.info('Returning newly prepared devices for claim', { uid, devices: JSON.stringify(devices) })
          return [uid, { devices, error: '' }] as const
        } catch (error) {
          const err = `prepare failed: ${(error as Error).message}`
          journal.error('Error preparing devices for claim', { err, uid })
          return [uid, { devices: [], error: `error preparing devices for claim ${uid}: ${err}` }] as const
        }
      })
      return { claims: Object.fromEntries(answers) }
    },
    NodeUnprepareResources({ claims }) {
      journal.info('UnprepareResourceClaims is called', { numClaims: claims.length })
      for (const { uid } of claims) specs.remove(uid)
      return Promise.resolve({ claims: Object.fromEntries(claims.map(({ uid }) => [uid, { error: '' }])) })
    },
  }
  return (method, request) => {
    const answer = methods[method as keyof DraMethods] as ((request: object) => Promise<object>) | undefined
    return answer ? answer(request) : Promise.reject(new RpcError('Unimplemented', `unknown method ${method}`))
  }
}

/**
 * The opaque parameters for a request. The claim's configuration overrides the DeviceClass's, and the last match wins.
 */
function parametersFor(config: readonly DeviceAllocationConfiguration[], driver: string, request: string): unknown {
  const mine = config.filter(
    ({ opaque, requests = [] }) => opaque?.driver === driver && (requests.length === 0 || requests.includes(request)),
  )
  return (mine.findLast(({ source }) => source === 'FromClaim') ?? mine.at(-1))?.opaque?.parameters
}
