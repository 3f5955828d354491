<script setup lang="ts">
import { Database } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { ChangedKey, KeyVersion } from '../../../preload/contract/history.ts'
import { keyWriteTally, type EtcdView } from '../../../preload/contract/topics/etcd.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useRecords } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { flowWidth, periodText } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import { useTally } from '../now/use-tally.ts'
import MarkedText from '../picture/MarkedText.vue'
import PictureCard from '../picture/PictureCard.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import ChangedKeys from './ChangedKeys.vue'
import EtcdNow from './EtcdNow.vue'
import HeldKeys from './HeldKeys.vue'
import KeyValue from './KeyValue.vue'
import KeyVersions from './KeyVersions.vue'
import { logEntries, newestEntries, proposedEntries, type LogEntry, type WriteRecord } from './log-entries.ts'
import { presentRows, recordedRows, roleOf, type MemberColumn } from './members.ts'
import { areMembersNews, decisionSentence, membersSentence, storedText } from './members-news.ts'
import RaftLog from './RaftLog.vue'
import { useShownKeys } from './use-shown-keys.ts'
import { isHeartbeatKind, revisionTrend, writeCounts, writesSentence } from './write-counts.ts'
import { heldSentence, keySentence, leaderText, writeSentence, writeSteps } from './write-text.ts'

const props = defineProps<{
  members: readonly MemberColumn[]
  known: ReadonlyMap<string, EtcdView>
  instance: InstanceChoice
  quorumText: string
}>()
// The picture shows all members, so it is old only when none runs.
const isLastKnown = computed(() => props.known.size > 0 && !props.members.some(({ view }) => view))
const source = computed(() => {
  const lengthOf = (machine: string): number => props.known.get(machine)?.raft.lastIndex ?? 0
  return props.instance.leader ?? props.instance.all.toSorted((a, b) => lengthOf(b.machine) - lengthOf(a.machine))[0]
})
const lesson = useLesson()
const player = usePlayer()
const subject = useSubject()
const time = useTime()
const work = useWork()
const pointedAt = computed(() => lesson.state?.page?.highlight ?? lesson.state?.page?.parts ?? '')
const isLessonOnKeys = computed(() => /\b(keys|value|revision)\b/.test(pointedAt.value))
/** The user has asked for the held keys in place of the last minute's counts. */
const wantsKeys = ref(false)
const keys = useShownKeys(() => wantsKeys.value || isLessonOnKeys.value)
watch(
  () => keys.part.position,
  () => (wantsKeys.value = false),
)
const isLive = computed(() => isAvailable('observe.topic'))

/** The user's choice between the keys and the members, until there is news of either. */
const wantsMembers = ref<boolean>()
watch(
  () => [JSON.stringify(subject.current), player.step?.key, props.quorumText, ...props.members.map(roleOf)].join(),
  () => (wantsMembers.value = undefined),
)
const hasMembersNews = computed(
  () =>
    isLive.value && !keys.isAsked && wantsMembers.value !== false && areMembersNews(props.members, keys.write?.facts),
)
const decision = computed(() => {
  const isNews = hasMembersNews.value ? props.instance.leader !== undefined : !keys.write
  return keys.isAsked || (isNews && wantsMembers.value !== false) ? keys.decision : undefined
})
const write = computed(() => (decision.value || hasMembersNews.value ? undefined : keys.write))
const chosen = computed(() => write.value?.facts)
const record = computed(() => decision.value ?? (write.value && (keys.changed?.last ?? write.value)))
const playback = usePlayback(
  () => write.value?.key,
  () => (chosen.value ? writeSteps(chosen.value) : []),
)
const showsMembers = computed(() => {
  // The last stage applies the entry to its key.
  if (playback.step !== undefined) return !playback.reached(3) || !chosen.value?.key
  if (decision.value) return true
  if (wantsMembers.value !== undefined) return wantsMembers.value
  if (/\b(log|members|quorum|commit)\b/.test(pointedAt.value)) return true
  if (player.step?.component === 'etcd' && player.step.type !== 'committed') return true
  return chosen.value?.key === '' || hasMembersNews.value
})

const isNow = computed(() => keys.isClosed && !showsMembers.value)
const minute = useTally(keyWriteTally, () =>
  isNow.value && source.value ? { place: source.value.processId, trendOf: revisionTrend } : undefined,
)
const counts = computed(() => minute.value && writeCounts(minute.value))
const busiest = useSteadyOrder(() => counts.value?.keys.slice(0, 20) ?? [])

function workSentence({ facts }: WriteRecord): Prose {
  const { changed, list, isAsked } = keys
  if (!changed || showsMembers.value) return writeSentence(facts)
  if (isAsked) return keySentence(changed)
  // One entry can delete a range.
  const count = list.changed.reduce((sum, { last }) => sum + last.facts.changedKeys - 1, list.changedCount)
  if (count === 1 && changed.last.facts.version === 0) return keySentence(changed)
  return `etcd saved changes to ${counted(count, 'key')}.`
}
const sentence = computed(() => {
  const { opened, held } = keys.list
  if (decision.value) return decisionSentence(decision.value)
  if (write.value) return workSentence(write.value)
  if (keys.isLoading) return 'Loading…'
  if (isNow.value && (!isLive.value || props.members.some(({ view }) => view))) {
    if (!minute.value) return 'Loading…'
    return counts.value ? writesSentence(counts.value, periodText(minute.value)) : 'No count is kept for this minute.'
  }
  if (!isLive.value)
    return keys.list.changedCount > 0 ? 'These keys had changed last.' : 'The history has no write until this time.'
  if (showsMembers.value || props.members.every(({ view }) => !view)) return membersSentence(props.members)
  if (opened) return heldSentence(opened)
  return held?.length === 0 ? 'etcd holds no key yet.' : 'etcd holds these keys.'
})

function chooseEntry(entry: WriteRecord): void {
  keys.open(entry.facts.key, entry.facts.revision, entry)
  wantsMembers.value = !keys.isStanding
}
function openKey(key: string, revision?: number, entry?: WriteRecord): void {
  wantsMembers.value = false
  keys.open(key, revision, entry)
}
const chooseKey = ({ last }: ChangedKey): void => openKey(last.facts.key, undefined, keys.isStanding ? undefined : last)
function chooseVersion({ write: made, revision }: KeyVersion): void {
  const { key, versions } = keys.list.opened!
  const isPresent = keys.isStanding && revision === versions.at(-1)?.revision
  openKey(key, isPresent ? undefined : revision, isPresent ? undefined : made?.record)
}
function showKeys(isWanted: boolean): void {
  wantsKeys.value = isWanted
  wantsMembers.value = false
  keys.close()
}
function switchSide(): void {
  const next = !showsMembers.value
  if (decision.value && work.picked) work.unpick()
  wantsMembers.value = next
}

const entriesMax = 7
/** Other writes fill the log where the subject has few. */
const latest = useRecords(() =>
  showsMembers.value && (keys.part.total < entriesMax || !write.value)
    ? { kinds: ['etcd-write'], limit: entriesMax }
    : undefined,
)
const own = computed(() => (write.value ? [write.value, ...keys.part.records] : []))
/** The entry whose members are drawn, where the present log is not the one that holds it. */
const recorded = computed(() => {
  const entry = chosen.value ?? latest.records.at(-1)?.facts
  const present = props.known.get(source.value?.machine ?? '')
  return !isLive.value || (chosen.value && chosen.value.clusterId !== present?.clusterId) ? entry : undefined
})
const view = computed(() => (recorded.value ? undefined : props.known.get(source.value?.machine ?? '')))
const hasElected = computed(
  () =>
    props.members.length > 1 && props.instance.leader && (chosen.value?.term ?? Infinity) < (view.value?.raftTerm ?? 0),
)
const rows = computed(() => {
  if (recorded.value) return recordedRows(recorded.value)
  return isLive.value ? presentRows(props.members, props.known) : []
})

function entriesIn(width: number, height: number): LogEntry[] {
  const present = view.value
  // At full speed, a proposal is committed too soon to be seen, and would only shift the log.
  const isSlow = time.paused || time.speed < 1 || !props.instance.leader
  const proposed = present && isSlow ? proposedEntries(present) : []
  const room = fitting(width - (height > 230 ? 280 : 340), 100)
  const count = Math.max(1, Math.min(entriesMax, Math.max(2, room)) - proposed.length)
  const others = latest.records.filter(({ facts }) => !present || facts.clusterId === present.clusterId)
  const entries = logEntries(own.value, others, count)
  const isEmpty = entries.length === 0 && present && !latest.isLoading
  const committed = isEmpty ? newestEntries(present, count) : entries
  return [...committed, ...proposed.filter(({ index }) => index > (committed.at(-1)?.index ?? 0))]
}

const wires = computed((): Wire[] => {
  if (!isNow.value) return showsMembers.value ? [] : [{ from: 'key', to: 'value', tone: 'accent', straight: true }]
  return busiest.value.map(({ key, count, rows: [row] }) => ({
    from: `written ${key}`,
    to: `kind ${row!.labels.kind}`,
    tone: isHeartbeatKind(row!.labels.kind) ? 'quiet' : 'flow',
    width: flowWidth(count, counts.value?.all.count ?? 0),
    plain: true,
  }))
})
</script>

<template>
  <PictureCard
    :is-last-known="isLastKnown"
    label="etcd’s keys and members"
    :mark="chosen && chosen.outcome !== 'ok' ? 'failed' : undefined"
    :record="record"
    :is-loading="keys.isLoading && !record"
    :wires="wires"
    :playback="playback"
  >
    <template #caption><MarkedText :text="sentence" /></template>
    <template #default="{ width, height }">
      <div class="layout">
        <RaftLog
          v-if="showsMembers && rows.length > 0"
          :members="rows"
          :entries="entriesIn(width, height)"
          :chosen="chosen?.index"
          :committed="view?.committedIndex"
          :playback="playback"
          @choose="chooseEntry"
        />
        <template v-else-if="isNow">
          <EtcdNow
            v-if="minute"
            :view="minute"
            :counts="counts"
            :busiest="busiest.slice(0, fitting(height - (width > 900 ? 92 : 260), 48) + (width > 900 ? 0 : 1))"
            :member="isLive ? view : undefined"
            :kind-rows="Math.max(5, fitting(height - (width > 900 ? 82 : 220), 26))"
            @choose="openKey"
          />
        </template>
        <div v-else-if="!showsMembers" class="store">
          <HeldKeys
            v-if="keys.list.held"
            :folders="keys.list.held"
            :opened="keys.list.opened?.key"
            :max="fitting(height - 84, 46)"
            :width="width * 0.38"
            @choose="openKey"
          />
          <ChangedKeys
            v-else
            :list="keys.list"
            :opened="keys.list.opened?.key"
            :max="fitting(height - 84, 46)"
            @choose="chooseKey"
          />
          <section v-if="keys.list.opened" class="tile value" aria-label="Value" data-anchor="value" data-part="value">
            <KeyVersions :opened="keys.list.opened" :max="fitting(width * 0.57 - 100, 110)" @choose="chooseVersion" />
            <KeyValue :opened="keys.list.opened" :max="fitting(height - 136, 17)" />
          </section>
          <p v-else class="tile missing none">{{ keys.isLoading ? '' : 'No value was stored.' }}</p>
        </div>
        <div class="members" data-part="quorum">
          <Database :size="14" class="second" />
          <p
            v-if="!showsMembers && chosen?.changedKeys && (instance.leader || !isLive)"
            class="second"
            data-part="explanation"
          >
            <MarkedText :text="storedText(chosen, viewedAt)" />
          </p>
          <p v-else-if="recorded || !isLive" class="second">
            <span data-part="explanation">{{ recorded && leaderText(recorded) }}</span> The history keeps no lease
            renewals.
          </p>
          <p v-else :class="instance.leader ? 'second' : 'error'">
            <b v-if="hasElected">The members have held an election since this write. </b>
            <span data-part="explanation">{{ quorumText }}</span>
            <b v-if="view?.alarms.length" class="error"> Alarm {{ view.alarms.join(', ') }}: writes are refused.</b>
          </p>
          <template v-if="playback.step === undefined && !(decision && subject.isOpen)">
            <template v-if="!keys.part.hasSubject && !isLessonOnKeys">
              <button v-if="!isNow" class="link" @click="showKeys(false)">Last minute</button>
              <button v-if="isNow || showsMembers" class="link" @click="showKeys(true)">Keys and values</button>
              <button v-if="!showsMembers" class="link" @click="switchSide">Members and log</button>
            </template>
            <button v-else class="link" @click="switchSide">
              {{ showsMembers ? 'Keys and values' : 'Members and log' }}
            </button>
          </template>
        </div>
      </div>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  display: flex;
  flex-direction: column;
  gap: 4px;
}
.store {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  gap: 28px;
}
.layout .value {
  display: flex;
  flex-direction: column;
  gap: 4px;
  padding: 6px 8px 2px;
}
.layout :deep(.link) {
  color: var(--accent-text);
}
.layout :deep(.link:hover) {
  text-decoration: underline;
}
.none {
  display: grid;
  place-items: center;
}
.members {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  margin-top: auto;
}
.members :deep(code) {
  font-family: var(--face-facts);
  font-size: inherit;
}
.members p {
  flex: 1;
}
.members svg,
.members button {
  flex: none;
}
</style>
