/** What each block of the manual that has Run must do, by page and in the page's order. */
export interface Result {
  readonly prints: RegExp
  /** That of the block's last command. The default is 0. */
  readonly exitCode?: number
  /** A line from Orrery itself that belongs to the block's output. Any other is a failure. */
  readonly says?: RegExp
  /** A command that shows what the text claims, and its output a little later. */
  readonly afterwards?: readonly [command: string, output: RegExp]
}

const rolledOut = /^deployment "web" successfully rolled out$/m
const web = `kubectl get deployment web -o jsonpath='{.status.readyReplicas} {..image}'`
const pods = 'kubectl get pods -l app=web -o wide --no-headers'
const call = `curl -sS -m 2 $(kubectl get service web -o jsonpath='{.spec.clusterIP}')`
const scheduler = 'kubectl get pods -n kube-system -l component=kube-scheduler'
const welcome = /<title>Welcome to nginx!/
const running = (tag: string): Result => ({ prints: rolledOut, afterwards: [web, new RegExp(`^3 nginx:${tag}$`)] })
const installed: Result = { prints: /^STATUS: deployed$/m, afterwards: ['kubectl get pods', /^shop-\S+ +1\/1/m] }

export const results: Readonly<Record<string, readonly Result[]>> = {
  'guide/first-application.md': [
    { prints: /^controlplane +Ready.*(\nworker-\d +Ready.*){3}/m },
    running('1.27'),
    { prints: welcome },
    running('1.26'),
    { prints: /image updated/, afterwards: [pods, /^(?=.*ImagePull)(.*?Running){3}/s] },
    running('1.26'),
  ],
  'guide/stories.md': [
    { ...running('1.27'), prints: /"web" deleted.*service\/web created/s },
    { ...running('1.27'), prints: /(pod "web-.*" deleted.*\n){3}/ },
    { prints: /pod\/hello created/ },
    { prints: /Forbidden.*"jane" cannot list/, exitCode: 1 },
    { prints: /"Bad_Name" is invalid/, exitCode: 1 },
    { prints: welcome },
    { prints: /^waiting +0\/1/m },
    { prints: /(pod "\w+" deleted.*\n){3}/ },
  ],
  'guide/faults.md': [
    running('1.27'),
    { prints: /evicting pod default\/web.*worker-1 drained/s, afterwards: [pods, /^(.*Running.*worker-[23].*\n){3}$/] },
    { prints: /worker-1 uncordoned/, afterwards: [pods, /^(.*Running.*worker-[23].*\n){3}$/] },
    running('1.28'),
    { prints: rolledOut, afterwards: ['kubectl describe deployment web', /3 available.*Readiness: +http-get/s] },
  ],
  'guide/problems.md': [
    running('1.27'),
    { prints: /"wbe" not found/, exitCode: 1 },
    { prints: /selector updated/, afterwards: [call, /curl: \(7\)/] },
    { prints: /selector updated/, afterwards: [call, welcome] },
    { prints: /pod\/nginx created/, afterwards: ['kubectl get pod nginx', /Pending/] },
    { prints: /condition met/, afterwards: ['kubectl get pod nginx -o wide', /Running.*worker-1/] },
    { prints: /"nginx" deleted.*worker-1 unlabeled/s },
    { prints: /^$/, afterwards: [scheduler, /0\/1 +(Error|CrashLoopBackOff)/] },
    { prints: /^$/, afterwards: [scheduler, /1\/1 +Running/] },
  ],
  'guide/your-own-tools.md': [installed, { prints: /release "shop" uninstalled/ }],
  'guide/your-own-server.md': [
    { prints: /server\.close/ },
    { prints: /"npm", "start"/ },
    { prints: /"registry" successfully rolled out/, says: /^orrery: the lab's add-on "registry" is enabled/ },
    { prints: /added \d+ packages.*^v1: digest: sha256:/ms },
    { prints: /"greeter" successfully rolled out/, afterwards: ['kubectl logs deployment/greeter', /on port 3000/] },
    { prints: /^(Hello from greeter-\S+\n){5}/ },
    { prints: /RUN npm install.*\n#\d+ CACHED[^]*^v2: digest: sha256:/m },
    {
      prints: /"greeter" successfully rolled out/,
      afterwards: ['kubectl get pods -l app=greeter --no-headers', /^(\S+ +1\/1 +Running +0 .*\n){3}$/],
    },
    { prints: /^Good morning from greeter-/ },
    { prints: /("greeter" deleted.*\n.*){2}/ },
  ],
  'guide/your-labs.md': [{ prints: /"web" deleted/, afterwards: [pods, /No resources found/] }],
  'routing.md': [{ prints: welcome }],
  'addons.md': [installed],
}
