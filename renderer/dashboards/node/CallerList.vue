<script setup lang="ts" generic="Label extends string">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import { foldedValue, type TallyRow } from '../../../preload/contract/tally.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import CountButton from '../now/CountButton.vue'
import { groupOf, type Group } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import ShortName from '../picture/ShortName.vue'
import { fitting } from '../picture/use-size.ts'
import { pitchFor, rowsOf, type TrafficLine } from './traffic.ts'

/** The workloads and machines that called most. The slot stands in while there is none. */
const props = defineProps<{
  callers: readonly Group<Label>[]
  /** The lines that their wires lead to. */
  lines: readonly TrafficLine<Label>[]
  /** Its height in px. */
  room: number
  /** Names what is counted, such as "Lookups". */
  label: string
  describe: (row: TallyRow<Label>) => string
}>()
const ordered = useSteadyOrder(() => props.callers)
const shown = computed(() => {
  const fitsAll = ordered.value.length <= fitting(props.room, 30)
  const busiest = fitsAll ? ordered.value : ordered.value.slice(0, fitting(props.room - 24, 30))
  // Each stands by the first line that it calls, so that few wires cross.
  const places = new Map(props.lines.flatMap((line, index) => rowsOf(line).map((row) => [row, index] as const)))
  const placeOf = ({ rows }: Group<Label>): number =>
    Math.min(...rows.map((row) => places.get(row) ?? props.lines.length))
  return busiest.toSorted((a, b) => placeOf(a) - placeOf(b))
})
const others = computed(() => ordered.value.filter((each) => !shown.value.includes(each)))
const pitch = computed(() => pitchFor(props.room - (others.value.length > 0 ? 24 : 0), shown.value.length))

function partsOf(key: string): { name: string; namespace?: string | undefined } {
  const [first = '', name] = key.split('/')
  if (name !== undefined) return { namespace: first, name }
  return { name: key === foldedValue ? 'many others' : key === 'host' ? 'this computer' : key }
}
</script>

<template>
  <div class="callers" role="group" aria-label="Callers" :style="{ '--pitch': `${pitch}px` }">
    <div
      v-for="caller in shown"
      :key="caller.key"
      class="tile caller"
      :class="{ muted: isSystemPod(caller.key), long: partsOf(caller.key).name.length > 12 }"
      :data-anchor="`caller ${caller.key}`"
      :title="caller.key"
    >
      <ShortName v-bind="partsOf(caller.key)" />
      <CountButton data-part="detail" :group="caller" :label="`${label} of ${caller.key}`" :describe="describe" />
    </div>
    <CountButton
      v-if="others.length > 0"
      class="second"
      :group="groupOf(others.flatMap(({ rows }) => rows))"
      :text="counted(others.length, 'other caller')"
      :label="`${label} of the other callers`"
      :describe="describe"
    />
    <span v-if="shown.length === 0" class="tile missing caller" data-anchor="no caller"><slot /></span>
  </div>
</template>

<style scoped>
.callers {
  min-width: 0;
}
.caller {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 6px;
  min-height: min(38px, var(--pitch) - 4px);
  margin-bottom: max(4px, var(--pitch) - 38px);
}
.caller.tile {
  padding-block: 0;
}
/* The name goes before its count, which the wire's width and the line's records still give. */
@container picture (max-width: 760px) {
  .long > .count {
    display: none;
  }
}
</style>
