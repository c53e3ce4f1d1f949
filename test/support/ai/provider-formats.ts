/** The wire formats of OpenAI's Responses API and Anthropic's Messages API. Equal answers produce equal bytes. */

export type Provider = 'openai' | 'anthropic'

/** A part of a model's answer. `mcpApproval` and `image` (base64) are hosted tools that only OpenAI has. */
export type Block =
  | { readonly text: string }
  | { readonly reasoning: string }
  /** A string as `input` is sent as it is, so it can be invalid JSON. */
  | { readonly tool: string; readonly input?: unknown }
  | { readonly mcpApproval: string; readonly input?: unknown }
  | { readonly image: string }
  /** Anthropic's own web search, without its result. */
  | { readonly search: string }

export interface WireEvent {
  readonly type: string
  readonly [field: string]: unknown
}

/** An answer as a JSON body, and as the events of a stream. */
export interface WireAnswer {
  readonly body: object
  readonly events: readonly WireEvent[]
}

export interface Refusal {
  readonly status: number
  readonly headers?: Readonly<Record<string, string>>
  readonly error: { readonly type: string; readonly code?: string; readonly message: string }
}

const usage = { input_tokens: 12, output_tokens: 34 }
const tokensOf = (text: string): readonly string[] => text.match(/.{1,4}/gsu) ?? []
const jsonOf = (input: unknown = {}): string => (typeof input === 'string' ? input : JSON.stringify(input))
const deltasOf = (name: string, text: string) =>
  tokensOf(text).map((delta) => ({ type: `response.${name}.delta`, delta }))

function openaiItem(block: Block, id: string): { item: WireEvent; events: readonly WireEvent[] } {
  if ('text' in block) {
    const content = [{ type: 'output_text', text: block.text, annotations: [] }]
    return {
      item: { type: 'message', id: `msg_${id}`, role: 'assistant', content },
      events: deltasOf('output_text', block.text),
    }
  }
  if ('reasoning' in block) {
    const summary = [{ type: 'summary_text', text: block.reasoning }]
    const events = [
      { type: 'response.reasoning_summary_part.added' },
      ...deltasOf('reasoning_summary_text', block.reasoning),
      { type: 'response.reasoning_summary_part.done' },
    ]
    return {
      item: { type: 'reasoning', id: `rs_${id}`, encrypted_content: `encrypted_${id}`, summary },
      events: events.map((event) => ({ ...event, summary_index: 0 })),
    }
  }
  if ('search' in block) throw new Error('Only Anthropic has a search block')
  if ('image' in block)
    return { item: { type: 'image_generation_call', id: `ig_${id}`, result: block.image }, events: [] }
  const input = jsonOf(block.input)
  if ('mcpApproval' in block) {
    const request = { server_label: 'hosted', name: block.mcpApproval, arguments: input }
    return { item: { type: 'mcp_approval_request', id: `mcpr_${id}`, ...request }, events: [] }
  }
  const call = { call_id: `call_${id}`, name: block.tool, arguments: input, status: 'completed' }
  return {
    item: { type: 'function_call', id: `fc_${id}`, ...call },
    events: deltasOf('function_call_arguments', input),
  }
}

function openaiAnswer(blocks: readonly Block[], id: string, model: string): WireAnswer {
  const items = blocks.map((block, index) => openaiItem(block, `${id}${index}`))
  const response = { id: `resp_${id}`, created_at: 1_700_000_000, model }
  const body = { ...response, output: items.map(({ item }) => item), usage }
  const content = items.flatMap(({ item, events }, index) =>
    [
      { type: 'response.output_item.added', item: item.type === 'function_call' ? { ...item, arguments: '' } : item },
      ...events.map((event) => ({ ...event, item_id: item.id })),
      { type: 'response.output_item.done', item },
    ].map((event) => ({ ...event, output_index: index })),
  )
  const opening = ['response.created', 'response.in_progress'].map((type) => ({ type, response }))
  const events = [...opening, ...content, { type: 'response.completed', response: body }]
  return { body, events }
}

function anthropicBlock(block: Block, id: string): { start: object; deltas: readonly object[]; complete: object } {
  if ('text' in block)
    return {
      start: { type: 'text', text: '' },
      deltas: tokensOf(block.text).map((text) => ({ type: 'text_delta', text })),
      complete: block,
    }
  if ('reasoning' in block) {
    const signature = `signature_${id}`
    const deltas = tokensOf(block.reasoning).map((thinking) => ({ type: 'thinking_delta', thinking }))
    return {
      start: { type: 'thinking', thinking: '' },
      deltas: [...deltas, { type: 'signature_delta', signature }],
      complete: { thinking: block.reasoning, signature },
    }
  }
  if ('search' in block) {
    const call = anthropicBlock({ tool: 'web_search', input: { query: block.search } }, id)
    return { ...call, start: { ...call.start, type: 'server_tool_use', id: `srvtoolu_${id}` } }
  }
  if (!('tool' in block)) throw new Error(`Anthropic has no block like ${JSON.stringify(block)}`)
  return {
    start: { type: 'tool_use', id: `toolu_${id}`, name: block.tool, input: {} },
    deltas: tokensOf(jsonOf(block.input)).map((json) => ({ type: 'input_json_delta', partial_json: json })),
    complete: { input: block.input ?? {} },
  }
}

function anthropicAnswer(blocks: readonly Block[], id: string, model: string): WireAnswer {
  const content = blocks.map((block, index) => anthropicBlock(block, `${id}${index}`))
  const message = { type: 'message', id: `msg_${id}`, role: 'assistant', model, content: [] }
  const stop = { stop_reason: blocks.some((block) => 'tool' in block) ? 'tool_use' : 'end_turn', stop_sequence: null }
  const events = [
    { type: 'message_start', message: { ...message, usage: { ...usage, output_tokens: 1 } } },
    { type: 'ping' },
    ...content.flatMap(({ start, deltas }, index) => [
      { type: 'content_block_start', index, content_block: start },
      ...deltas.map((delta) => ({ type: 'content_block_delta', index, delta })),
      { type: 'content_block_stop', index },
    ]),
    { type: 'message_delta', delta: stop, usage },
    { type: 'message_stop' },
  ]
  return {
    body: { ...message, ...stop, usage, content: content.map(({ start, complete }) => ({ ...start, ...complete })) },
    events,
  }
}

export const ANSWER_FORMATS = { openai: openaiAnswer, anthropic: anthropicAnswer }

const refusal = (status: number, type: string, message: string, code?: string): Refusal => ({
  status,
  error: { type, message, ...(code !== undefined && { code }) },
})

/** The errors of both providers. None has a `Retry-After` header; add it with `headers`. */
export const REFUSALS = {
  openai: {
    rateLimit: refusal(
      429,
      'tokens',
      'Rate limit reached for gpt-5 on tokens per min (TPM): Limit 30000, Used 29000, Requested 2000.',
      'rate_limit_exceeded',
    ),
    tooLarge: refusal(
      429,
      'tokens',
      'Request too large for gpt-5 on tokens per min (TPM): Limit 30000, Requested 90000.',
      'rate_limit_exceeded',
    ),
    noCredit: refusal(
      429,
      'insufficient_quota',
      'You exceeded your current quota, please check your plan and billing details.',
      'insufficient_quota',
    ),
    contextLength: refusal(
      400,
      'invalid_request_error',
      'Your input exceeds the context window of this model.',
      'context_length_exceeded',
    ),
    wrongKey: refusal(401, 'invalid_request_error', 'Incorrect API key provided.', 'invalid_api_key'),
    overloaded: refusal(503, 'server_error', 'The server is overloaded.', 'server_error'),
  },
  anthropic: {
    rateLimit: refusal(
      429,
      'rate_limit_error',
      'This request would exceed the rate limit for your organization of 30,000 input tokens per minute.',
    ),
    tooLarge: refusal(413, 'request_too_large', 'Request exceeds the maximum allowed number of bytes.'),
    noCredit: refusal(400, 'invalid_request_error', 'Your credit balance is too low to access the Anthropic API.'),
    contextLength: refusal(400, 'invalid_request_error', 'prompt is too long: 250000 tokens > 200000 maximum'),
    wrongKey: refusal(401, 'authentication_error', 'invalid x-api-key'),
    overloaded: refusal(529, 'overloaded_error', 'Overloaded'),
  },
} as const
