<script setup lang="ts">
import { computed, ref } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { counted } from '../../../main/text/number.ts'
import { lengthText } from '../../../main/text/time.ts'
import type { OpenedFile } from '../../../preload/contract/files.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { ClassRow } from '../../../preload/contract/results.ts'
import { call } from '../../shared/bridge/bridge.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { saveFile } from '../files/save.ts'
import ReviewFrame from './ReviewFrame.vue'
import { useAttempt } from './use-attempt.ts'

/** The results that a class has exported, as one table. */
const props = defineProps<{ file: OpenedFile & { type: 'results' } }>()
const { busy, error, attempt } = useAttempt()
const shownMax = 1_000
const marks: Readonly<Record<ClassRow['status'], HealthMark>> = {
  passed: 'completed',
  stuck: 'failed',
  failed: 'failed',
  unfinished: 'pending',
  'not started': 'unknown',
}

/** '' for all. */
const lessonId = ref(props.file.lessons[0]?.id ?? '')
const savedAs = ref('')
const rows = computed(() => props.file.rows.filter(({ id }) => id === (lessonId.value || id)))
const statuses = computed(() =>
  Object.keys(marks).flatMap((status) => {
    const { length } = rows.value.filter((row) => row.status === status)
    return length > 0 ? `${length} ${status}` : []
  }),
)
const obstacles = computed(() =>
  lessonId.value ? [...groupBy(rows.value, ({ stuckOn }) => stuckOn)].sort(([, a], [, b]) => b.length - a.length) : [],
)
const filesByLearner = computed(() => groupBy(props.file.rows, ({ learner }) => [learner]))
/** Two learners may have one name, and one may have handed in twice. */
const isAmbiguous = ({ learner, file }: ClassRow): boolean =>
  filesByLearner.value.get(learner)?.some((other) => other.file !== file) ?? false

const save = () =>
  attempt('The table was not exported', async () => {
    const text = await call('files.classCsv', { id: props.file.id, lesson: lessonId.value || undefined })
    const type = { name: 'CSV', extensions: ['csv'] }
    savedAs.value =
      (await saveFile(text, { title: 'Export the table', fileName: 'class.csv', type, isPrivate: false })) ?? ''
  })
</script>

<template>
  <ReviewFrame :title="`Results of ${counted(file.learners, 'learner')}`" :error="error" close-label="Close">
    <template #description>
      <div class="choice">
        <select v-if="file.lessons.length > 1" v-model="lessonId" class="field" aria-label="Lesson">
          <option v-for="{ id, title } in file.lessons" :key="id" :value="id">{{ title }}</option>
          <option value="">All lessons</option>
        </select>
        <b v-else>{{ file.lessons[0]?.title ?? 'No learner has opened a lesson yet.' }}</b>
        <span role="status">{{ statuses.join(', ') }}</span>
      </div>
    </template>
    <p v-if="file.learners === 1" class="second">
      These are results for a teacher. To move your own progress, use a file from Save progress.
    </p>
    <div class="class-table selectable" tabindex="0" role="group" aria-label="Results">
      <ul v-if="obstacles.length > 0" aria-label="Checks that fail">
        <li v-for="[check, stuck] in obstacles" :key="check">
          <b>{{ stuck.length }} stuck</b><span>{{ check }}</span>
        </li>
      </ul>
      <table v-if="rows.length > 0">
        <thead>
          <tr>
            <th>Learner</th>
            <th v-if="!lessonId">Lesson</th>
            <th>Result</th>
            <th>Stuck on</th>
            <th class="number">Duration</th>
            <th class="number">Attempts</th>
            <th class="number">Hints</th>
            <th>Solution</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, index) in rows.slice(0, shownMax)" :key="index">
            <th scope="row" :title="row.file">
              {{ row.learner }}
              <div v-if="isAmbiguous(row)" class="third">{{ row.file }}</div>
            </th>
            <td v-if="!lessonId">{{ row.title }}</td>
            <td :title="row.date && `${row.date} UTC`">
              <span class="status">
                <StateMark :mark="marks[row.status]" />{{ capitalized(row.status) }}
                <span v-if="row.percent && row.percent < 100" class="second">{{ Math.round(row.percent) }}%</span>
              </span>
            </td>
            <td>
              <div v-for="check in row.stuckOn" :key="check">{{ check }}</div>
            </td>
            <td class="number">{{ row.seconds === undefined ? '' : lengthText(row.seconds * 1_000) }}</td>
            <td class="number">{{ row.attempts }}</td>
            <td class="number">{{ row.hints }}</td>
            <td>{{ row.solutions ? 'Seen' : '' }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="rows.length > shownMax" class="second">The export has the other {{ rows.length - shownMax }} rows.</p>
    </div>
    <details v-if="file.skipped.length > 0" class="skipped selectable" :open="file.skipped.length <= 3">
      <summary>{{ counted(file.skipped.length, 'file') }} left out</summary>
      <p v-for="{ file: name, reason } in file.skipped" :key="name" class="second">{{ name }}: {{ reason }}</p>
    </details>
    <template #status>{{ savedAs && `Exported ${savedAs}` }}</template>
    <template #actions>
      <button class="button primary" :disabled="busy || rows.length === 0" @click="save">Export as CSV…</button>
    </template>
  </ReviewFrame>
</template>

<style scoped>
.choice,
.status,
li {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.choice {
  gap: var(--space-3);
}
.choice :is(select, b) {
  max-width: 60%;
  color: var(--text);
}
.class-table {
  min-height: 60px;
  overflow: auto;
}
ul {
  margin-bottom: var(--space-3);
}
li {
  align-items: baseline;
}
li b {
  flex: 0 0 64px;
}
table {
  width: 100%;
  border-collapse: collapse;
  font-size: var(--size-text);
}
th,
td {
  padding: 5px var(--space-4) 5px 0;
  border-bottom: 1px solid var(--hairline);
  font-weight: 400;
  text-align: left;
  vertical-align: top;
  overflow-wrap: break-word;
}
tbody th {
  max-width: 220px;
}
thead th {
  position: sticky;
  top: 0;
  background: var(--depth-2);
  color: var(--text-second);
}
thead th,
.status,
.number {
  white-space: nowrap;
}
.number {
  font-variant-numeric: tabular-nums;
  text-align: right;
}
.skipped {
  flex: none;
  max-height: 110px;
  font-size: var(--size-text);
  overflow: auto;
}
</style>
