import { csiService } from '../../api/contracts/csi.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { connectToDriver, serveCsi } from '../shared/csi-socket.ts'
import { withFlags } from '../shared/flags.ts'
import { registrarUsage } from './flags.ts'

/**
 * csi-node-driver-registrar: registers the CSI driver with the kubelet, through a socket in the kubelet's plugin
 * registry.
 */
export const nodeDriverRegistrar: Program = withFlags(registrarUsage, async (context, flags) => {
  const endpoint = flags.text('kubelet-registration-path')
  if (!endpoint) {
    await context.stderr.write('kubelet-registration-path is a required parameter\n')
    return 1
  }
  const { driver } = await connectToDriver(context, flags)
  await context.stderr.write(`CSI driver name: ${JSON.stringify(driver)}\n`)
  const path = `${flags.text('plugin-registration-path') ?? '/registration'}/${driver}-reg.sock`
  const refused = new Promise<string>((resolve) => {
    serveCsi(
      context,
      path,
      csiService({
        GetInfo: () => ({ type: 'CSIPlugin', name: driver, endpoint, supportedVersions: ['1.0.0'] }),
        NotifyRegistrationStatus: ({ pluginRegistered, error }) => {
          if (!pluginRegistered) resolve(error)
          return {}
        },
      }),
    )
  })
  const end = await Promise.race([refused, context.untilSignal('TERM', 'INT')])
  if (context.files.find(path, false)) context.files.remove(path)
  if (end === 'TERM' || end === 'INT') return 0
  await context.stderr.write(`Registration process failed with error: ${end}, restarting registration container.\n`)
  return 1
})
