import type { ShellKubeconfig } from '../../preload/contract/shell-kubeconfig.ts'
import type { Mark, MarkedOutput, Moment } from '../../preload/contract/terminal-marks.ts'

const prompt = '\x1b[1;33mcontrolplane\x1b[0m:\x1b[1;34m~\x1b[0m$ '
const shell = 'controlplane:1000'
const pods = ['bg6xk', 'lp2df', 'z9q4m'].map(
  (suffix) => `nginx-deployment-66b6c48dd5-${suffix}   1/1     \x1b[32mRunning\x1b[0m   0          65s\r\n`,
)
const answers: Readonly<Record<string, string>> = {
  'kubectl apply -f nginx-deployment.yaml': 'deployment.apps/nginx-deployment created\r\n',
  'kubectl get pods': `NAME                                READY   STATUS    RESTARTS   AGE\r\n${pods.join('')}`,
}
const kubeconfig: ShellKubeconfig = {
  source: 'controlplane:/root/.kube/config',
  readAt: 0,
  contexts: ['kubernetes-admin@kubernetes'],
  current: { context: 'kubernetes-admin@kubernetes', namespace: 'default' },
}

/** A shell that echoes keys and sends a login's marks. It knows two commands, and every other one prints nothing. */
export class FakeShell {
  readonly #takesMarks: boolean
  #data = ''
  #marks: Mark[] = []
  line = ''

  constructor(takesMarks: boolean) {
    this.#takesMarks = takesMarks
    this.#prompt()
    this.type(`${Object.keys(answers).join('\r')}\r`)
  }

  /** All that it has printed since this offset. */
  output(from = 0, fromMark = 0): MarkedOutput {
    const marks = this.#marks.slice(fromMark).map(([at, ...rest]): Mark => [at - from, ...rest])
    return { data: this.#data.slice(from), ...(this.#takesMarks && { marks }) }
  }

  /** Returns what the keys have printed. */
  type(keys: string): MarkedOutput {
    const [from, fromMark] = [this.#data.length, this.#marks.length]
    for (const key of keys) {
      if (key === '\r' || key === '\x03') this.#finishLine(key === '\r')
      else if (key === '\x7f') {
        if (this.line !== '') this.#data += '\b \b'
        this.line = this.line.slice(0, -1)
      } else {
        this.line += key
        this.#data += key
      }
    }
    this.#mark({ type: 'line', text: this.line, cursor: this.line.length })
    return this.output(from, fromMark)
  }

  #finishLine(runs: boolean): void {
    const text = this.line.trim()
    this.#mark({ type: 'line', text: this.line, cursor: this.line.length })
    this.#data += runs ? '\r\n' : '^C\r\n'
    this.line = ''
    if (runs && text !== '') {
      this.#mark({ type: 'run', shell, text })
      this.#data += Object.hasOwn(answers, text) ? answers[text] : ''
      this.#mark({ type: 'end', shell, status: 0 })
    }
    this.#prompt()
  }

  #prompt(): void {
    this.#mark({ type: 'prompt', shell, machine: 'controlplane', isContinued: false, kubeconfig })
    this.#data += prompt
  }

  #mark(moment: Moment): void {
    this.#marks.push([this.#data.length, 0, moment])
  }
}
