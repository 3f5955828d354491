import { readCommandLine } from '../../../control-plane/apiserver/configuration/command-line.ts'
import {
  checkRequiredFlags,
  defaultServiceCidr,
  serviceCidrsOf,
} from '../../../control-plane/apiserver/configuration/required-flags.ts'
import { kubeApiserver, type ApiServer } from '../../../control-plane/apiserver/server.ts'
import type { Process } from '../../../kernel/machine.ts'
import { isWildcard } from '../../../kernel/network/bind.ts'
import { resolveHost } from '../../../node-commands/host/etc-hosts.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { notifyReady } from '../../../node/systemd/notify.ts'
import { apiserverCredentials, servingCertificate } from './apiserver-credentials.ts'
import { connectToEtcd } from './apiserver-etcd.ts'
import { ComponentFiles } from './component-files.ts'
import { controlPlaneProgram } from './component-programs.ts'
import type { NodeContext, ProgramEntry } from './node-context.ts'
import { addressFlag, bindAddress } from './secure-serving.ts'

const name = 'kube-apiserver'
const defaultAddressTypes = ['Hostname', 'InternalDNS', 'InternalIP', 'ExternalDNS', 'ExternalIP']

export function apiserverPrograms(node: NodeContext): ProgramEntry[] {
  const { machine, options, stored, outbound, history, uidRepair, migration, placeholderImageOf } = node
  // Once for each start of the lab, and on one node.
  let compactsAtStart =
    options.randomness?.isRestart &&
    machine.name === options.spec.machines.find(({ role }) => role === 'control-plane')?.name

  const start = (process: Process, context: ProcessContext): ApiServer => {
    const line = readCommandLine(context.argv.slice(1))
    const files = new ComponentFiles(context)
    const serviceCidrs = serviceCidrsOf(line)
    checkRequiredFlags(line)
    if (!line.text('service-cluster-ip-range'))
      process.journal.warningf(
        `No CIDR for service cluster IPs specified. Default value which was ${defaultServiceCidr} is deprecated and will be removed in future releases. Please specify it using --service-cluster-ip-range on kube-apiserver.`,
      )
    const address = bindAddress(process, files, 6443)
    const advertisedAddress = [
      addressFlag(files, '--advertise-address'),
      /^127\.|^::1$/.test(address) ? undefined : address,
      process.stack.address,
    ].find((each) => each !== undefined && !isWildcard(each))!
    // A copy, or a server in a user's pod or on a worker, does not serve the lab's cluster. Empty machines have no roles.
    const servesLab = process.name === name && (options.spec.empty === true || node.spec.role === 'control-plane')
    const apiServer = kubeApiserver({
      ...apiserverCredentials(files, node, () => process.clock.now()),
      serving: servingCertificate(process, context, advertisedAddress, serviceCidrs[0]!),
      etcd: connectToEtcd(process, context, line.list('etcd-servers')!),
      verifyRequest: options.verifyRequest,
      address,
      advertisedAddress,
      serviceCidrs,
      kubeletAddressTypes: line.list('kubelet-preferred-address-types') ?? defaultAddressTypes,
      resolveHost: (host) => resolveHost(context, host),
      flags: context.argv,
      files: files.relative,
      print: (text) => void context.stderr.write(text),
      outbound,
      ...(servesLab && {
        stored,
        uidRepair,
        migration,
        compactsAtStart,
        placeholderImageOf,
        onChange: history.recordChange,
      }),
    })(process)
    void apiServer.ready.then(() => notifyReady(context))
    compactsAtStart = false
    if (servesLab) node.apiServerStarted(apiServer, process.scope)
    return apiServer
  }
  return [[name, controlPlaneProgram(node, name, start)]]
}
