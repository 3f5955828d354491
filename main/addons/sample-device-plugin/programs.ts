import {
  devicePluginsFolder,
  devicePluginService,
  devicePluginVersion,
  callDevicePlugin,
  type Devices,
} from '../../node/device-plugin.ts'
import { serveCsi } from '../shared/csi-socket.ts'
import type { Program } from '../../node/runtime/processes/program.ts'

const resourceName = 'example.com/resource'
const devices: Devices = { 'Dev-1': true, 'Dev-2': true }
const lookMs = 1_000

/**
 * test/images/sample-device-plugin: advertises two devices that are empty files. It registers again when the kubelet's
 * socket is recreated.
 */
export const devicePlugin: Program = async (context) => {
  const { files, env, clock } = context
  const folder = (env.get('PLUGIN_SOCK_DIR') || devicePluginsFolder).replace(/\/$/, '')
  const endpoint = `dp.${Math.floor(clock.now() / 1_000)}`
  const path = `${folder}/${endpoint}`
  const service = devicePluginService({
    // The devices never change, so the stream sends only the first list.
    ListAndWatch: ({ known }) => (known ? new Promise(() => {}) : { devices }),
    Allocate: ({ containerRequests }) => ({
      containerResponses: containerRequests.map(({ devicesIds }) => ({
        mounts: devicesIds.map((id) => ({ containerPath: `/tmp/${id}`, hostPath: `/tmp/${id}` })),
      })),
    }),
  })
  const control = env.get('REGISTER_CONTROL_FILE')
  let over = false
  const ended = context.untilSignal('HUP', 'INT', 'TERM', 'QUIT').then(() => void (over = true))
  const run = async (): Promise<void> => {
    // If a control file is configured, delay registration until that file has been created and then deleted.
    for (let seen = false; control && !over && (!seen || files.exists(control)); await context.sleep(lookMs))
      seen ||= files.exists(control)
    let registeredAt: unknown
    while (!over) {
      const kubelet = files.find(`${devicePluginsFolder}/kubelet.sock`)
      if (kubelet && kubelet !== registeredAt) {
        serveCsi(context, path, service)
        await callDevicePlugin(files.dial(`${devicePluginsFolder}/kubelet.sock`), 'Register', {
          version: devicePluginVersion,
          endpoint,
          resourceName,
        })
        await context.stderr.write(`Registered ${resourceName} with the kubelet\n`)
        registeredAt = kubelet
      }
      await context.sleep(lookMs)
    }
  }
  await Promise.race([ended, run()])
  if (files.find(path, false)) files.remove(path)
  return 0
}
