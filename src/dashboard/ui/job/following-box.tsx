/** A scrollable box for text that grows. It scrolls to new content until the user scrolls up. */
import { useSignal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

/** The view counts as scrolled to the end within this many pixels. */
const END_MARGIN_PX = 24

export function FollowingBox({ label, children }: { label: string; children: ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null)
  const isFollowing = useSignal(true)
  const scrollToEnd = (): void => {
    box.current?.scrollTo({ top: box.current.scrollHeight })
  }
  useLayoutEffect(() => {
    if (isFollowing.peek()) scrollToEnd()
  }, [children])
  const onScroll = ({ currentTarget }: { currentTarget: HTMLElement }): void => {
    const { scrollHeight, scrollTop, clientHeight } = currentTarget
    isFollowing.value = scrollHeight - scrollTop - clientHeight < END_MARGIN_PX
  }
  return (
    <div class="log-frame">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the box */}
      <div ref={box} class="log code" role="log" aria-label={label} aria-live="off" tabIndex={0} onScroll={onScroll}>
        {children}
      </div>
      {!isFollowing.value && (
        <button type="button" class="button is-plain follow" onClick={scrollToEnd}>
          Follow ↓
        </button>
      )}
    </div>
  )
}
