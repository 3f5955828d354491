/** Which of the programs that run on a node may change it. */
import { programOf, type ProgramRun } from '../../../node/runtime/processes/user-commands.ts'

const clients = /^(kubectl|helm|curl|kubeadm)$/
/** These change nothing, start other programs, or have effects that are recorded as writes and edits. */
const traceable = new Set(
  `bash sh dash ssh sudo su env xargs timeout watch time nohup sleep true false test [ echo printf seq date yes expr
  ls cat less more head tail grep egrep fgrep find wc sort uniq cut tr diff cmp stat file du df tree which type
  basename dirname readlink realpath base64 md5sum sha256sum jq yq awk sed touch mkdir mktemp vi vim nano column
  ps top pgrep free uptime id whoami hostname uname lsmod lsblk ss netstat journalctl dmesg man clear openssl
  ping dig host nslookup wget curl nc kubectl helm kustomize iptables-save
  pidof pstree lsof lscpu lsns getent groups nproc printenv pwd tty traceroute tcpdump telnet view colordiff comm fold hexdump
  join nl od paste rev sha1sum sha512sum shuf tac uuidgen xxd envsubst
  kubens kubectx code orrery-help`.split(/\s+/),
)
const readingWord =
  /^(status|show|cat|is-\w+|list[\w-]*|ls|ps|pods|images|logs|inspect\w*|info|stats|get|version|health|plan|--help|--version)$/
/** A flag means something else to each program: `swapon -a` changes the node. */
const readingFlags = /^(ip6?tables (.* )?-\w*[LS]\w*|sysctl -a|swapon (-s|--show))( |$)/

/** A write to one of these is not recorded as an edit. */
export const isKernelSetting = (path: string): boolean => /^\/(proc\/)?sys\//.test(path)

/** Whether a program may change a node in a way that no write or edit shows, as `iptables` or `kill` does. */
export function mayChangeUnseen(argv: readonly string[]): boolean {
  const [program, words] = [programOf(argv), argv.slice(1)]
  if (program === 'tee') return words.some(isKernelSetting)
  if (traceable.has(program) || readingFlags.test([program, ...words].join(' '))) return false
  return !words.some((word) => readingWord.test(word))
}

export const isClient = ({ argv }: ProgramRun): boolean => clients.test(programOf(argv))
