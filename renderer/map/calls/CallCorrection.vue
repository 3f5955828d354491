<script setup lang="ts">
import { computed } from 'vue'
import type { Call } from '../../../main/explain/application/application.ts'
import { hasDeniedPort } from '../../../main/explain/application/policies-calls.ts'
import type { Correction } from '../../../preload/contract/picture.ts'
import { useKeptPicture } from '../../shared/stores/kept-picture.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

const props = defineProps<{ call: Call }>()
const kept = useKeptPicture()
const navigation = useNavigation()

const correct = (type: Correction['type']): Promise<void> =>
  kept.correct({ from: props.call.from, to: props.call.to, type })
/** For a change after which the call may have no line, and so no panel. */
const showList = (): void => navigation.go('map', 'application', 'corrections')

/** Names the port where it can, since the lab forgets the dropped calls. */
function allow(): Promise<void> {
  const { from, to, ports } = props.call
  const [only, other] = ports.filter(({ isDenied }) => isDenied)
  if (!only || other || only.protocol === 'SCTP') return correct('added')
  return kept.correct({ from, to, type: 'added', port: only.port, protocol: only.protocol })
}

/** One button for all, so that it keeps the focus. */
const offer = computed(() => {
  const { call } = props
  if (call.correction === 'added')
    return {
      text: 'Policy drafts allow it, because you added it.',
      label: 'Take back',
      run: () => kept.takeBack(call).then(showList),
    }
  if (call.correction)
    return { text: 'You left it out of policy drafts.', label: 'Take back', run: () => kept.takeBack(call) }
  if (hasDeniedPort(call))
    return {
      text: 'Policy drafts leave out what a policy drops and no setting names.',
      label: 'Allow in policy drafts',
      run: allow,
    }
  return {
    text: 'Policy drafts leave out a hidden call too.',
    label: 'Leave out of policy drafts',
    run: () => correct('left-out'),
  }
})
</script>

<template>
  <p class="buttons">
    <button class="button" @click="offer.run">{{ offer.label }}</button>
    <button v-if="call.correction !== 'added'" class="button" @click="correct('hidden').then(showList)">Hide</button>
  </p>
  <p class="second" role="status">{{ offer.text }}</p>
</template>

<style scoped>
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
</style>
