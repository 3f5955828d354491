import type { AddonCalls } from './addons.ts'
import type { ApiCalls, ApiStreams } from './api.ts'
import type { AssistantCalls, AssistantStreams } from './assistant.ts'
import type { BranchCalls, BranchStreams } from './branch.ts'
import type { CardCalls, CardStreams } from './cards.ts'
import type { QuizCalls } from './quiz.ts'
import type { CheckpointCalls } from './checkpoints.ts'
import type { DebuggerCalls, DebuggerStreams } from './debugger.ts'
import type { DesktopCalls, DesktopStreams } from './desktop.ts'
import type { DownloadCalls, DownloadStreams } from './downloads.ts'
import type { DraftCalls, DraftStreams } from './drafts.ts'
import type { EtcdCalls } from './etcd.ts'
import type { ExamCalls, ExamStreams } from './exam.ts'
import type { ExerciseCalls, ExerciseStreams } from './exercise.ts'
import type { FaultCalls } from './faults.ts'
import type { FileCalls, FileStreams } from './files.ts'
import type { BisectStreams } from './bisect.ts'
import type { FixCalls, FixStreams } from './fixes.ts'
import type { ImageCalls, ImageStreams } from './images.ts'
import type { HelpCalls } from './help.ts'
import type { HintStreams } from './hints.ts'
import type { LabCalls, LabStreams } from './lab.ts'
import type { LessonCalls, LessonStreams, ReopenCalls } from './lessons.ts'
import type { ManifestCalls } from './manifest-check.ts'
import type { NodeFileCalls, NodeFileStreams } from './node-files.ts'
import type { ObserveCalls, ObserveStreams } from './observe.ts'
import type { PacketCalls } from './packet.ts'
import type { PictureCalls, PictureStreams } from './picture.ts'
import type { ForwardCalls, ForwardStreams } from './port-forward.ts'
import type { RehearsalCalls, RehearsalStreams } from './rehearsal-window.ts'
import type { RemoteCalls } from './remote.ts'
import type { ProgressCalls } from './progress.ts'
import type { ResultCalls } from './results.ts'
import type { RoutingCalls, RoutingStreams } from './routing.ts'
import type { SettingsCalls, SettingsStreams } from './settings.ts'
import type { TerminalCalls, TerminalStreams } from './terminal.ts'
import type { ComponentHealthCalls } from './component-health.ts'
import type { TimeCalls, TimeStreams } from './time.ts'
import type { TrafficCalls, TrafficStreams } from './traffic.ts'
import type { TrashCalls } from './trash.ts'
import type { ExampleCalls } from './example.ts'
import type { WorkspaceCalls } from './workspace.ts'

/** Every call by name, with its argument and result types. */
export interface Calls
  extends
    AddonCalls,
    ApiCalls,
    AssistantCalls,
    BranchCalls,
    CardCalls,
    QuizCalls,
    DebuggerCalls,
    DesktopCalls,
    DownloadCalls,
    DraftCalls,
    EtcdCalls,
    ExamCalls,
    ExerciseCalls,
    ObserveCalls,
    TimeCalls,
    ComponentHealthCalls,
    TrafficCalls,
    RoutingCalls,
    TerminalCalls,
    LabCalls,
    CheckpointCalls,
    TrashCalls,
    LessonCalls,
    ManifestCalls,
    NodeFileCalls,
    SettingsCalls,
    FaultCalls,
    FileCalls,
    FixCalls,
    HelpCalls,
    ReopenCalls,
    ImageCalls,
    ForwardCalls,
    WorkspaceCalls,
    ExampleCalls,
    RehearsalCalls,
    RemoteCalls,
    ResultCalls,
    ProgressCalls,
    PictureCalls,
    PacketCalls {}

/** Every stream by name, with its argument and event types. */
export interface Streams
  extends
    ApiStreams,
    AssistantStreams,
    BranchStreams,
    CardStreams,
    DebuggerStreams,
    DesktopStreams,
    DownloadStreams,
    DraftStreams,
    ExamStreams,
    ExerciseStreams,
    FileStreams,
    FixStreams,
    BisectStreams,
    ForwardStreams,
    HintStreams,
    ImageStreams,
    NodeFileStreams,
    ObserveStreams,
    PictureStreams,
    RehearsalStreams,
    TimeStreams,
    TrafficStreams,
    RoutingStreams,
    TerminalStreams,
    LabStreams,
    LessonStreams,
    SettingsStreams {}

export type CallName = keyof Calls
export type StreamName = keyof Streams
export type ArgumentOf<T> = T extends { readonly argument: infer A } ? A : never
export type ResultOf<T> = T extends { readonly result: infer R } ? R : never
export type EventOf<T> = T extends { readonly event: infer E } ? E : never

type CallHandler<N extends CallName> = (
  argument: ArgumentOf<Calls[N]>,
) => Promise<ResultOf<Calls[N]>> | ResultOf<Calls[N]>

type StreamHandler<N extends StreamName> = (
  argument: ArgumentOf<Streams[N]>,
  emit: (event: EventOf<Streams[N]>) => void,
  end: (error?: unknown) => void,
) => () => void

type OptionalCall = keyof EtcdCalls | keyof DesktopCalls

/**
 * The lab's side of the bridge: one function for each call and each stream. `emit` and `end` may be called at any time,
 * even before the function returns; the returned function is called once, when the window unsubscribes or disconnects.
 * An optional call that the lab omits fails with `unsupported`.
 */
export type LabServices = {
  /** Called for each call or stream that fails with anything but a BridgeError. */
  readonly onFailure?: (name: string, error: unknown) => void
  readonly calls: { readonly [N in Exclude<CallName, OptionalCall>]: CallHandler<N> } & {
    readonly [N in OptionalCall]?: CallHandler<N>
  }
  readonly streams: { readonly [N in Exclude<StreamName, keyof DesktopStreams>]: StreamHandler<N> } & {
    readonly [N in keyof DesktopStreams]?: StreamHandler<N>
  }
}
