import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { listSources } from './layers.ts'

const root = join(import.meta.dirname, '../..')
const sources = listSources(root, ['renderer'])
  .filter((file) => !file.endsWith('.test.ts') && !file.startsWith('renderer/testing/'))
  .map((file) => ({ file: file.slice('renderer/'.length), text: readFileSync(join(root, file), 'utf8') }))

/** The files that may read a mode: those that implement it, and those whose job is to tell the user about it. */
const modes = [
  {
    mode: 'the name of the host',
    read: /\b(lab|state)(\.value)?[?!]?\.host\b|\bHostName\b|[!=]== '(desktop|site)'/,
    readers: ['shared/bridge/host.ts', 'shared/stores/lab.ts'],
  },
  {
    mode: 'the past, a real cluster or a capability',
    read: /\bisPast\b|(lab|state|useLab\(\))\??\.(remote|can)\b|(viewed|sought)At(\.value)? [!=]== undefined/,
    readers: [
      'dashboards/frame/ComponentDashboard.vue',
      'dashboards/health/FailurePanel.vue',
      'dashboards/picture/picture-state.ts',
      'dashboards/picture/tense.ts',
      'experiments/traffic/store.ts',
      'learning/lessons/LessonPanel.vue',
      'learning/lessons/PictureControls.vue',
      'map/canvas/MapCanvas.vue',
      'map/canvas/past-counts.ts',
      'map/canvas/use-body-state.ts',
      'objects/diagnosis/Problems.vue',
      'objects/diagnosis/api-outage.ts',
      'objects/editor/DocumentPane.vue',
      'objects/inspector/ObjectInspector.vue',
      'shared/api/reflector.ts',
      'shared/bridge/availability.ts',
      'shared/bridge/bridge.ts',
      'shared/bridge/past.ts',
      'shared/bridge/read-past.ts',
      'shared/commands/with-context.ts',
      'shared/stores/branches.ts',
      'shared/stores/components.ts',
      'shared/stores/lab.ts',
      'shared/stores/rehearsal.ts',
      'shared/stores/work.ts',
      'shell/app/ClusterStatus.vue',
      'shell/app/PictureCaptions.vue',
      'shell/app/TopBar.vue',
      'shell/app/Window.vue',
      'shell/app/views.ts',
      'shell/app/window-commands.ts',
      'shell/file-review/KindLab.vue',
      'shell/file-review/LabImport.vue',
      'shell/file-review/ManifestReview.vue',
      'shell/file-review/use-target.ts',
      'shell/help/store.ts',
      'shell/remote/ConnectDialog.vue',
      'shell/remote/ControlPlaneStrip.vue',
      'shell/remote/dashboards/ServerDashboard.vue',
      'shell/settings/Settings.vue',
      'shell/terminal/TerminalPanel.vue',
      'shell/timeline/LabClock.vue',
      'shell/timeline/TimelineCaption.vue',
      'shell/timeline/TimelineSlider.vue',
      'shell/timeline/store.ts',
    ],
  },
  {
    mode: 'whether diagnoses are hidden',
    read: /\buseDiagnosisVisibility\(/,
    readers: [
      'dashboards/api-server/GateColumn.vue',
      'dashboards/picture/PictureCard.vue',
      'learning/lessons/shown-parts.ts',
      'map/closer/ObjectCloseUp.vue',
      'objects/answers/managers/use-authors.ts',
      'objects/diagnosis/DiagnosisGate.vue',
      'objects/diagnosis/ObjectDiagnosis.vue',
      'objects/diagnosis/Problems.vue',
      'objects/diagnosis/use-problems.ts',
      'objects/diagnosis/use-snapshot.ts',
      'objects/inspector/overview/ObjectFacts.vue',
      'objects/inspector/palette/problem-entries.ts',
      'objects/pictures/files/FilesPicture.vue',
      'objects/pictures/frame/ObjectPicture.vue',
      'shared/stores/commands.ts',
      'shared/stores/lessons.ts',
      'shared/stores/story.ts',
      'shell/app/PictureCaptions.vue',
      'shell/terminal/MissingImageNotice.vue',
    ],
  },
]

test.each(modes)('only the listed files read $mode', ({ read, readers }) => {
  const found = sources.filter(({ text }) => read.test(text)).map(({ file }) => file)
  expect(found.sort(), 'A view asks a store or availability.ts instead: see renderer/README.md').toEqual(
    readers.toSorted(),
  )
})
