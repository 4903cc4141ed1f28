;; A module in the shape of a Go program, for tests that have no Go. At each event it prints LINE.
(module
  (@producers (language "Go" "go1.24.0"))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (table 1 funcref)
  (memory 1)
  (global $events (mut i64) (i64.const 0))
  (func (export "_initialize"))
  (func $step (export "lockstep_step") (local $length i32)
    (global.set $events (i64.add (global.get $events) (i64.const 1)))
    (nop)
    (loop $measure
      (local.set $length (i32.add (local.get $length) (i32.const 1)))
      (br_if $measure (i32.load8_u offset=8192 (local.get $length))))
    (i32.store (i32.const 4096) (i32.const 8192))
    (i32.store (i32.const 4100) (local.get $length))
    (drop (call $write (i32.const 1) (i32.const 4096) (i32.const 1) (i32.const 4104))))
  (data (i32.const 8192) "LINE\n"))
