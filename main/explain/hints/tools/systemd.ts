import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { isMirrorPod } from '../../../api/machinery/pod.ts'
import { verbs } from '../../../node/systemd/systemctl.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, state, syntax, withoutState, type Advice } from '../base/advice.ts'
import { replacements } from '../base/choices.ts'
import type { Scene } from '../base/scene.ts'

function unknownUnit(scene: Scene, typed: string): Advice | undefined {
  const { argv, cluster, machine } = scene
  const name = typed.replace(/\.service$/, '')
  const units = scene.unitsOn(machine)
  const hasFile = ['/etc', '/lib', '/usr/lib'].some((root) =>
    scene.files.kindOf(`${root}/systemd/system/${name}.service`),
  )
  if (units.includes(name) || hasFile || /[*.]/.test(name)) return undefined
  const pod = cluster.snapshot
    .list('Pod', 'kube-system')
    .find(({ spec }) => spec?.containers.some((each) => [name, `kube-${name}`].includes(each.name)))
  if (pod) {
    const isStatic = isMirrorPod(pod)
    const manifest = `/etc/kubernetes/manifests/${pod.spec?.containers[0]?.name}.yaml`
    const logs = ['kubectl', 'logs', '-n', 'kube-system', pod.metadata.name]
    const what = isStatic
      ? prose`a static pod, which the kubelet runs from ${code(manifest)}`
      : prose`a pod in ${code('kube-system')}`
    return state(
      prose`${code(name)} is not a systemd unit here. It is ${what}`,
      argv[0] === 'journalctl' ? logs : undefined,
    )
  }
  const problem = prose`${code(machine)} has no systemd unit ${code(name)}`
  const meant = scene.isDestructive ? undefined : only(nearestNames(name, units))
  if (meant) return state(prose`${problem}. ${didYouMean(meant)}`, replacements(argv, name, meant)[0])
  if (argv[0] === 'journalctl' || scene.isDestructive) return undefined
  return state(units.length > 0 ? prose`${problem}. Choose ${listOf(units, 'or')}` : problem)
}

/** Explains a start of a unit that was already running here, while it is stopped on another node. */
function wrongMachine({ argv, client, cluster, machine, stoppedOn }: Scene, verb: string): Advice | undefined {
  const unit = only(client?.runningUnits ?? [])
  const others = unit ? stoppedOn(unit).filter((name) => cluster.snapshot.get('Node', name)) : []
  if (!unit || others.length === 0) return undefined
  const fact = prose`${code(unit)} was already running on ${code(machine)}`
  const text = prose`${fact}, but it is stopped on ${listOf(others)}. To start it there, run the command on that node`
  // A restart has an effect here too, and may have been meant.
  if (verb === 'restart') return { topic: 'effect', text }
  const meant = only(others)
  const advice = meant ? { ...state(text, argv), machine: meant } : state(text)
  return withoutState(advice, prose`${fact}. ${code('systemctl')} acts only on the machine where you run it`)
}

export function systemctlAdvice(scene: Scene): Advice | undefined {
  const { argv } = scene
  const [verb, unit] = argv.slice(1).filter((word, at) => !word.startsWith('-') && !/^-[tpnsoP]$/.test(argv[at] ?? ''))
  if (verb === undefined) return undefined
  if (scene.exitCode === 0) return wrongMachine(scene, verb)
  if (verbs.includes(verb)) {
    if (unit !== undefined) return verb.startsWith('is-') ? undefined : unknownUnit(scene, unit)
    return /^(?:start|stop|restart|enable|disable|reload|cat)$/.test(verb)
      ? syntax(prose`${code(`systemctl ${verb}`)} needs the name of a unit. Add one, such as ${code('kubelet')}`)
      : undefined
  }
  const at = argv.indexOf(verb)
  const problem = prose`${code('systemctl')} has no command ${code(verb)}`
  if (unit !== undefined && verbs.includes(`${verb}-${unit}`))
    return syntax(
      prose`${problem}. Write ${code(`${verb}-${unit}`)} as one word`,
      argv.toSpliced(at, 2, `${verb}-${unit}`),
    )
  if (unit !== undefined && verbs.includes(unit))
    return syntax(
      prose`The words are in the wrong order. Put the command ${code(unit)} before the unit's name`,
      argv.with(argv.indexOf(unit), verb).with(at, unit),
    )
  const meant = only(nearestNames(verb, verbs))
  if (meant) return syntax(prose`${problem}. ${didYouMean(meant)}`, argv.with(at, meant))
  if (verb === 'logs' && unit)
    return syntax(prose`${problem}. To read a unit's log, use ${code('journalctl')}`, ['journalctl', '-u', unit])
  return syntax(
    prose`${problem}. Give a command such as ${listOf(['status', 'start', 'restart'], 'or')}, and then the unit's name`,
  )
}

export function journalctlAdvice(scene: Scene): Advice | undefined {
  const { argv, machine, exitCode } = scene
  const bare = argv.findIndex((word, at) => scene.unitsOn(machine).includes(word) && !argv[at - 1]?.startsWith('-'))
  if (exitCode !== 0 && bare > 0)
    return syntax(
      prose`${code(argv[bare] ?? '')} is a systemd unit. Put ${code('-u')} before it`,
      argv.toSpliced(bare, 0, '-u'),
    )
  const unit = argv
    .map((word, at) => (/^(?:-[a-z]*u|--unit)$/.test(word) ? argv[at + 1] : /^--unit=(.*)/s.exec(word)?.[1]))
    .find(Boolean)
  return unit ? unknownUnit(scene, unit) : undefined
}
