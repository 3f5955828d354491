<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue'
import CauseText from '../../shared/design/CauseText.vue'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { useBranches } from '../../shared/stores/branches.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { waysBack, type Confirmed } from '../../shared/stores/confirmation.ts'
import { perform } from './perform.ts'
import { useShopState } from './shop-state.ts'
import SightList from './SightList.vue'
import { suggestions, type Action, type Suggestion } from './suggestions.ts'
import WatchNote from './WatchNote.vue'

/** The example shop's suggestions, of which one at a time shows what it does. */
const namedFilesMax = 8
const branches = useBranches()
const lab = useLab()
const navigation = useNavigation()
const panel = usePanel()
const shown = suggestions.map((each): Suggestion =>
  each.withoutPorts && !hostHas('hostPorts') ? { id: each.id, title: each.title, ...each.withoutPorts } : each,
)
const openId = ref<string>()
const shop = useShopState()
const isReady = computed(() => ['ready', 'degraded'].includes(lab.state?.phase ?? '') && isAvailable('api.request'))
const actionOf = (each: Suggestion): Action => (each.undo?.isDue(shop) ? each.undo : each)

/** The suggestion that was run last. A story or the inspector may cover the list, but not what to watch for. */
const watched = shallowRef<Suggestion>()
const isCovered = computed(() => panel.newest('example') && panel.shown !== 'example' && !navigation.filled)
const list = useTemplateRef('list')

function open(id: string | undefined): void {
  openId.value = id
  void nextTick(() => list.value?.querySelector('.open')?.scrollIntoView({ block: 'nearest' }))
}

function press(each: Suggestion): void {
  open(each.id)
  watched.value = actionOf(each) === each ? each : undefined
  perform(actionOf(each)).catch(reportFailure('That did not work'))
}

/** Set while the user is asked to confirm. */
const editedFiles = shallowRef<readonly string[]>()
const notPutBack = reportFailure('The shop was not put back')
const ask = (): void => void call('example.editedFiles', null).then((files) => (editedFiles.value = files), notPutBack)
function putBack(confirmed: Confirmed): void {
  confirmed
    .call('example.restoreFiles', null)
    .then(() => confirmed.call('lab.reset', null))
    .catch(notPutBack)
}
</script>

<template>
  <WatchNote v-if="watched && isCovered" :suggestion="watched" @close="watched = undefined" />
  <section v-show="panel.shown === 'example'" class="panel-part example" aria-label="Things to try" tabindex="-1">
    <header>
      <h2>Things to try in the shop</h2>
      <button class="icon-button" aria-label="Close" title="Close" @click="panel.remove('example')">
        <X :size="16" />
      </button>
    </header>
    <p v-if="lab.isStarting" class="second" role="status">The shop is starting…</p>
    <p v-else class="second">Its source and manifests are in <code class="fact">~/workspace/shop</code>.</p>
    <ul ref="list">
      <li v-for="each in shown" :key="each.id" :class="{ open: openId === each.id }">
        <button
          class="title"
          :aria-expanded="openId === each.id"
          @click="open(openId === each.id ? undefined : each.id)"
        >
          {{ each.title }}
        </button>
        <button
          class="button"
          :class="{ primary: actionOf(each) === each.undo }"
          :aria-label="`${actionOf(each).label}: ${each.title}`"
          :title="actionOf(each).command"
          :disabled="!isReady"
          @click="press(each)"
        >
          {{ actionOf(each).label }}
        </button>
        <div v-if="openId === each.id" class="detail">
          <p class="second"><CauseText :text="each.watch" /></p>
          <SightList v-if="each.sights" :sights="each.sights" />
          <CommandHint v-if="actionOf(each).command" :command="actionOf(each).command!" wrap />
        </div>
      </li>
    </ul>
    <button
      class="button put-back"
      :disabled="lab.isStarting || Boolean(branches.branch)"
      :title="branches.branch ? 'Keep or discard the branch first' : undefined"
      @click="ask"
    >
      Put the shop back…
    </button>
    <ConfirmDialog
      v-if="editedFiles"
      title="Put the shop back?"
      action="Put it back"
      :way-back="lab.state?.ephemeral ? waysBack.none : waysBack.trash"
      @confirm="putBack"
      @close="editedFiles = undefined"
    >
      <p>This erases the lab’s cluster, with its orders and everything that you added, and installs the shop again.</p>
      <template v-if="editedFiles.length > 0">
        <p>
          It also discards these files in <code class="fact">~/workspace/shop</code>, which differ from the original:
        </p>
        <ul>
          <li v-for="file in editedFiles.slice(0, namedFilesMax)" :key="file" class="fact">{{ file }}</li>
        </ul>
        <p v-if="editedFiles.length > namedFilesMax">And {{ editedFiles.length - namedFilesMax }} more.</p>
      </template>
    </ConfirmDialog>
  </section>
</template>

<style scoped>
.example {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
  padding: var(--space-3) 20px var(--space-4);
  border: 0;
  outline: none !important;
}
header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}
h2 {
  font-size: var(--size-lead);
}
.example li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--space-1) var(--space-2);
  align-items: center;
  padding: 5px 0;
  border-top: 1px solid var(--hairline);
}
.title {
  align-self: stretch;
  font-size: 14px;
  text-align: left;
}
.title:hover {
  text-decoration: underline;
}
.open .title {
  font-weight: 600;
}
li > .button {
  justify-content: center;
  min-width: 84px;
}
.detail {
  grid-column: 1 / -1;
}
.put-back {
  justify-self: start;
}
</style>
