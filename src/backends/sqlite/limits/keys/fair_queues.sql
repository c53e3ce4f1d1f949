-- Lists the fair queues. It runs once per enqueue step.
--! bind: ns
SELECT lane
FROM holdfast_gate INDEXED BY holdfast_gate_fair
WHERE ns = ? AND fair = 1
