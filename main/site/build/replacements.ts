/** The modules that the site's workers use in place of others. Paths are relative to `main/`. */
export const replacements: Readonly<Record<string, string>> = {
  'api/machinery/x509/native-crypto.node.ts': 'site/replacements/native-crypto.ts',
  'experiments/assistant/service.node.ts': 'site/replacements/assistant.ts',
  'cluster-thread/host-sockets.node.ts': 'site/replacements/host-sockets.ts',
  'control-plane/apiserver/pki/host-keys.node.ts': 'site/pki/host-keys.ts',
  'kernel/host-advice.ts': 'site/replacements/host-advice.ts',
  'lab/assistant/services.ts': 'site/replacements/assistant.ts',
  'lab/checkpoints/control.ts': 'site/replacements/control.ts',
  'lab/host/loading.ts': 'site/replacements/loading.ts',
  'kernel/host.node.ts': 'site/engines/host.ts',
}
