import { annotationPrefix } from '../../api/kinds/ingress-nginx-support.ts'
import { CommandLine, flagTable } from '../../api/machinery/command-line.ts'
import type { Note } from '../../kernel/not-simulated.ts'
import { parseArguments, type Invocation } from '../shared/flags.ts'

const table = flagTable({
  bool: `watch-ingress-without-class ingress-class-by-name profiling update-status update-status-on-shutdown
    report-node-internal-ip-address version enable-ssl-passthrough disable-leader-election disable-svc-external-name
    enable-annotation-validation enable-ssl-chain-completion enable-metrics metrics-per-host metrics-per-undefined-host
    report-status-classes disable-catch-all disable-full-test deep-inspect disable-sync-events
    enable-topology-aware-routing logtostderr alsologtostderr add-dir-header one-output skip-headers skip-log-headers`,
  int: `health-check-timeout max-buckets monitor-max-batch-size http-port https-port ssl-passthrough-proxy-port
    default-server-port healthz-port status-port stream-port profiler-port status-update-interval shutdown-grace-period
    post-shutdown-grace-period dynamic-configuration-retries maxmind-retries-count log-file-max-size`,
  float: 'sync-rate-limit bucket-factor',
  duration: 'sync-period election-ttl maxmind-retries-timeout',
  text: `apiserver-host certificate-authority kubeconfig default-backend-service ingress-class controller-class configmap
    publish-service tcp-services-configmap udp-services-configmap watch-namespace watch-namespace-selector
    default-ssl-certificate health-check-path election-id annotations-prefix publish-status-address time-buckets
    length-buckets size-buckets exclude-socket-metrics healthz-host validating-webhook validating-webhook-certificate
    validating-webhook-key internal-logger-address profiler-address maxmind-mirror maxmind-license-key
    maxmind-edition-ids v vmodule log-dir log-file log-backtrace-at stderrthreshold`,
})

/** Each replica writes the same status and publishes internal addresses, so these change nothing. */
const noEffect = 'election-id election-ttl disable-leader-election report-node-internal-ip-address disable-full-test'
/** Values that ask for what happens anyway. */
const usual = `enable-metrics=false enable-ssl-passthrough=false enable-ssl-chain-completion=false profiling=false
  enable-annotation-validation=true deep-inspect=true enable-topology-aware-routing=false logtostderr=true v=0
  update-status-on-shutdown=false disable-svc-external-name=false shutdown-grace-period=0`
/** They limit what is served, so ignoring them could expose a backend. */
const protective = ['watch-namespace-selector', 'disable-svc-external-name']

export type Flags = ReturnType<typeof readControllerFlags>

/** Throws FlagError. Like the real controller, it ignores arguments that are not flags. */
export function readControllerFlags(invocation: Invocation) {
  const { typed } = parseArguments(invocation, [...table.values()], { underscores: true }).values
  const unread = new Map(typed.map(({ flag, value }) => [flag.name, value]))
  const line = new CommandLine(new Map([...unread].map(([name, value]) => [name, [value]])))
  const read = (name: string): string => (unread.delete(name), name)
  const text = (name: string, otherwise = ''): string => line.text(read(name)) ?? otherwise
  const flags = {
    controllerClass: text('controller-class', 'k8s.io/ingress-nginx'),
    ingressClass: text('ingress-class', 'nginx'),
    classByName: line.flag(read('ingress-class-by-name'), false),
    withoutClass: line.flag(read('watch-ingress-without-class'), false),
    watchNamespace: text('watch-namespace'),
    disableCatchAll: line.flag(read('disable-catch-all'), false),
    prefix: text('annotations-prefix', annotationPrefix),
    // These four are `namespace/name`.
    configMap: text('configmap'),
    defaultBackend: text('default-backend-service'),
    defaultCertificate: text('default-ssl-certificate'),
    publishService: text('publish-service'),
    statusAddress: text('publish-status-address'),
    updateStatus: line.flag(read('update-status'), true),
    syncEvents: !line.flag(read('disable-sync-events'), false),
    httpPort: line.number(read('http-port'), 80),
    httpsPort: line.number(read('https-port'), 443),
    healthPort: line.number(read('healthz-port'), 10254),
    healthHost: text('healthz-host'),
    healthPath: text('health-check-path', '/healthz'),
    webhook: text('validating-webhook'),
    webhookCertificate: text('validating-webhook-certificate'),
    webhookKey: text('validating-webhook-key'),
  }
  const silent = `${noEffect} ${usual}`.split(/\s+/)
  const notes = [...unread]
    .filter(([name, value]) => value !== '' && !silent.includes(name) && !silent.includes(`${name}=${value}`))
    .map(([name]): Note & { name: string; fails: boolean } => {
      const fails = protective.includes(name)
      const instead = fails ? 'the controller answers 503 for every Ingress' : 'the flag is ignored'
      return { name: `--${name}`, fails, feature: `the ingress-nginx flag --${name}`, instead }
    })
  return { ...flags, notes }
}
