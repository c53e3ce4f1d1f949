// The page. It uses only React and the AI SDK.
import { Chat, useChat } from '@ai-sdk/react'
import {
  DefaultChatTransport,
  getToolName,
  isToolUIPart,
  lastAssistantMessageIsCompleteWithApprovalResponses,
} from 'ai'
import { useEffect, useState } from 'react'
import { createRoot } from 'react-dom/client'

const id = new URLSearchParams(location.search).get('chat') ?? `acme.${Date.now()}`
history.replaceState(null, '', `?chat=${id}`)
const api = `/api/chat/${id}`
const load = async () => (await fetch(api)).json()
// The entity has the history, so the page sends only the last message.
const transport = new DefaultChatTransport({
  prepareSendMessagesRequest: ({ messages }) => ({ api, body: { message: messages.at(-1) } }),
})
const isFinal = (error) => error.statusCode < 500 || error.message === 'The answer failed.'
const stored = await load()
const chat = new Chat({
  id,
  transport,
  messages: stored.messages,
  sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses,
  onError: (error) => isFinal(error) || setTimeout(reconnect, 1_000),
})
// A question without an answer may not have arrived. The server deduplicates it by its id.
const reconnect = () => (chat.lastMessage?.role === 'user' ? chat.sendMessage() : chat.resumeStream())

function Part({ part, answer }) {
  if (part.type === 'text') return <p>{part.text}</p>
  if (!isToolUIPart(part)) return null
  const outcome = part.state === 'output-denied' ? 'The tool call was denied.' : (part.output ?? part.errorText)
  const button = (label, approved) => (
    <button type="button" onClick={() => answer({ id: part.approval.id, approved })}>
      {label}
    </button>
  )
  return (
    <p className="tool">
      <code>{`${getToolName(part)}(${JSON.stringify(part.input)}) `}</code>
      {part.state === 'approval-requested' ? (
        <span>
          {button('Approve', true)} {button('Deny', false)}
        </span>
      ) : (
        (outcome?.replace(/^\w+: /, '') ?? 'Running…')
      )}
    </p>
  )
}

function Page() {
  const { messages, status, error, sendMessage, addToolApprovalResponse } = useChat({ chat, resume: true })
  const [{ tokensLeft }, setBudget] = useState(stored)
  useEffect(() => {
    const timer = setInterval(() => load().then(setBudget, () => {}), 2_000)
    return () => clearInterval(timer)
  }, [])
  const isBusy = status === 'submitted' || status === 'streaming'
  const needsApproval = messages.at(-1)?.parts.some(({ state }) => state === 'approval-requested')
  return (
    <>
      <header>
        <h1>Support chat</h1>
        <span>{tokensLeft} tokens left</span> <a href="/">New chat</a> <a href="/dashboard/">Dashboard</a>
      </header>
      <div role="log">
        {messages.map((message) => (
          <article key={message.id} className={message.role}>
            {message.parts.map((part, index) => (
              <Part key={index} part={part} answer={addToolApprovalResponse} />
            ))}
          </article>
        ))}
      </div>
      {error && <p role="alert">{isFinal(error) ? error.message : 'Reconnecting…'}</p>}
      <form action={(form) => void sendMessage({ text: form.get('text') })}>
        <input name="text" aria-label="Message" placeholder="Refund order 17" autoComplete="off" required />
        <button type="submit" disabled={isBusy || needsApproval || (error && !isFinal(error))}>
          Send
        </button>
        <button type="button" disabled={!isBusy} onClick={() => fetch(`${api}/stream`, { method: 'DELETE' })}>
          Stop
        </button>
      </form>
    </>
  )
}

createRoot(document.querySelector('main')).render(<Page />)
