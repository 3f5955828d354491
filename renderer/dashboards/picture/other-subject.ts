import type { InjectionKey, Ref } from 'vue'

/** Set while the picture is not about the command that the frame reports on. It says what the picture is about. */
export const otherSubjectKey: InjectionKey<Readonly<Ref<string | undefined>>> = Symbol('other subject')
