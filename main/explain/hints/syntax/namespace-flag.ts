import { code, state, type Advice } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { useOf, type Reading } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'

/** Proposes corrections for a namespace's name whose `-n` is missing or mistyped. */
export function unflaggedNamespaces(reading: Reading, cluster: ClusterState): Advice[] {
  const { argv, args, flags } = reading
  const given = useOf(reading, 'namespace')
  if (given && cluster.hasNamespace(given.value ?? '')) return []
  return args
    .filter(({ text }) => cluster.hasNamespace(text))
    .flatMap(({ index, text }) => {
      const before = argv[index - 1] ?? ''
      const use = flags.find((each) => each.index === index - 1)
      const isDamaged = use ? !use.flag || use === given : /^(?:-|n|namespace)$/.test(before)
      if (isDamaged)
        return [
          state(
            prose`${code(text)} is a namespace. Put ${code('-n')} before it, instead of ${code(before)}`,
            argv.with(index - 1, '-n'),
          ),
        ]
      return given
        ? []
        : [state(prose`${code(text)} is a namespace. Put ${code('-n')} before it`, argv.toSpliced(index, 0, '-n'))]
    })
}
