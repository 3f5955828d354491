import { configStore } from '../../cli/common/config/store.ts'
import { runKustomize } from '../../cli/kubectl/kustomize-program.ts'
import { runKubectx } from '../../cli/kubectx/kubectx.ts'
import { runKubens } from '../../cli/kubectx/kubens.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import type { Host } from '../host/host.ts'
import { connectorOf } from './kubectl.ts'
import { localFiles } from './local-files.ts'
import { contextStreams, environmentOf } from './streams.ts'

const companions = { kubectx: runKubectx, kubens: runKubens, kustomize: runKustomize }

/** A program that is built on kubectl's code, with the node's files and network. */
export function kubectlCompanion(name: keyof typeof companions, host: Host): Program {
  return async (context) => {
    const { streams, flushed } = contextStreams(context)
    const code = await companions[name](context.argv.slice(1), {
      streams,
      environment: environmentOf(context),
      connector: connectorOf(context, host, undefined, configStore),
      files: localFiles(context).config,
    })
    await flushed()
    return code
  }
}
