import { etcdServersOf } from '../../../control-plane/apiserver/configuration/etcd-servers.ts'
import { kubeApiserver } from '../../../control-plane/apiserver/server.ts'
import { etcdClient } from '../../../control-plane/etcd/network-client.ts'
import { component, type NodeContext, type ProgramEntry } from './node-context.ts'
import { apiserverCredentials, etcdSecurity } from './apiserver-credentials.ts'
import { ComponentFiles } from './component-files.ts'
import { resolveHost } from '../../../node-commands/host/etc-hosts.ts'

export function apiserverPrograms({
  machine,
  spec,
  options,
  etcd,
  stored,
  outbound,
  history,
  uidRepair,
  apiServerStarted,
}: NodeContext): ProgramEntry[] {
  // Once for each start of the lab, and on one node.
  let compactsAtStart = options.randomness?.isRestart && spec.name === options.spec.machines[0]?.name
  return [
    component(machine, 'kube-apiserver', (process, context) => {
      const files = new ComponentFiles(context)
      const now = (): number => process.clock.now()
      const members = etcdServersOf(context.argv) ?? [etcd]
      const endpoints = members.map(({ address, port }) => ({ address: resolveHost(context, address), port }))
      const apiServer = kubeApiserver({
        etcd: etcdClient(process, endpoints, options.keyPairs ? { security: etcdSecurity(files, members, now) } : {}),
        tokens: options.tokens,
        ...(options.verifyRequest ? { verifyRequest: options.verifyRequest } : {}),
        advertisedAddress: files.flag('--advertise-address') ?? spec.address,
        serviceCidrs: options.spec.serviceCidr.split(','),
        flags: context.argv,
        files: context.files,
        print: (text) => void context.stderr.write(text),
        ...(options.keyPairs ? apiserverCredentials(files, options, now) : { clientAuthority: options.caCertificate }),
        stored,
        outbound,
        uidRepair,
        compactsAtStart,
        onChange: history.recordChange,
      })(process)
      compactsAtStart = false
      apiServerStarted(apiServer, process.scope)
      return apiServer
    }),
  ]
}
