"""Draws scripts that end, for the comparison of two servers that run them.

The scripts avoid three known differences:

- Every NaN prints as `-nan` here, while C shows its sign. So `n` replaces the NaN of a division.
- Lua's compiler keeps 0 and -0 as one constant. So zero is the variable `z`.
- cjson.encode({[1e15]='x'}) is refused here as a sparse array; in C the index overflows, and makes an object.
"""

PROLOGUE = ("local function s(v) if v~=v then return 'nan' elseif type(v)=='table' then return '#'..#v "
            "elseif type(v)=='function' or type(v)=='thread' or type(v)=='userdata' then return type(v) end "
            "return tostring(v) end local a,b,c,d=1,'x',{1,2,3,k='v'},nil "
            "local z=#'' local function n(v) if v~=v then return 7 end return v end ")

# What makes a number, a string, a table, or anything; a letter between braces is where another one goes.
TEXTS = {
    "n": ["z", "1", "2", "-1", "3.5", "10", "1e3", "0.1", "2^53", "-2.5", "1e15", "1/3", "100000", "'10'", "a", "a",
          "a", "a", "({n}+{n})", "({n}-{n})", "({n}*{n})", "n({n}/{n})", "n({n}%{n})", "-{n}", "#{s}", "#{t}",
          "tonumber({s})", "tonumber({s},16)", "math.floor({n})", "math.max({n},{n})", "math.abs({n})",
          "n(math.fmod({n},{n}))", "string.len({s})", "string.byte({s},{n})", "string.find({s},{s},{n},true)",
          "select('#',{x},{x})", "table.getn({t})", "bit.band({n},{n})", "bit.lshift({n},{n})", "bit.arshift({n},{n})",
          "bit.tobit({n})", "({t})[{n}]", "table.remove({t})", "math.ceil({n})", "bit.bswap({n})", "({n} or {n})"],
    "s": ["'a'", "'10'", "' 0x1F '", "'hello world'", "''", "'a,b;c'", "'%w+'", "'l'", "b", "b", "b", "b", "({s}..{s})",
          "({s}..{n})", "s({x})", "string.upper({s})", "string.sub({s},{n},{n})", "string.sub({s},{n})",
          "string.rep({s},3)", "string.reverse({s})", "type({x})", "string.match({s},'(%w)(%w*)')",
          "string.match({s},'[%d.]+')", "(string.gsub({s},'%w',{s}))", "string.gsub({s},{s},'<%0>')",
          "string.gsub({s},'(%w)(%w)','%2%1',{n})", "string.format('%s|%5s',{s},{s})", "string.format('%d',{n})",
          "string.format('%g %.3f',{n},{n})", "string.format('%q',{s})", "string.format('%5.1f|%-6d|%x',{n},{n},{n})",
          "string.format('%e|%+d|%05d|%.3s',{n},{n},{n},{s})", "table.concat({t},',')", "cjson.encode({x})",
          "cmsgpack.pack({x},{n})", "bit.tohex({n},{n})", "struct.pack('>I2s',{n},{s})", "struct.pack('<i8d',{n},{n})",
          "redis.sha1hex({s})", "s({n})", "s({n})", "string.char({n})", "({s}):lower()",
          "string.gsub({s},'.',{{a=1,l='x'}})", "({s} and {s})", "string.match({s},'^(.-)%s*$')"],
    "t": ["{{}}", "{{1,2,3}}", "{{1,nil,3}}", "{{x=1,y={{2}}}}", "{{'b','a','c'}}", "c", "c", "c", "c",
          "{{{x},{x},{x}}}", "{{k={x},[{n}]={x}}}", "{{unpack({t})}}", "{{pcall(string.rep,{s},{n}%9)}}",
          "{{string.find({s},{s})}}", "cjson.decode('[1,\"a\",{{}},null]')", "cmsgpack.unpack(cmsgpack.pack({t}))",
          "{{struct.unpack('>I2',{s})}}", "redis.error_reply({s})", "redis.status_reply({s})",
          "setmetatable({{}},{{__index={t}}})", "{{select({n},{x},{x},{x})}}", "{{next({t})}}", "{{loadstring({s})}}",
          "{{string.byte({s},1,-1)}}"],
    "b": ["true", "false", "({n}<{n})", "({n}<={n})", "({s}<{s})", "({x}=={x})", "({x}~={x})", "not {x}",
          "rawequal({x},{x})", "({n}>{n})"], }

class Scripts:
    def __init__(self, random, command):
        self.r = random
        self.command = command

    def expression(self, depth=0, kind="x"):
        """Now and then of another kind than wanted: errors have to be the same, too."""
        if kind == "x" or self.r.random() < 0.02:
            kind = self.r.choice("nnsstbd")
        if kind == "d":
            return self.r.choice(["nil", "d", "d"])
        texts = TEXTS[kind]
        if depth > 3:
            texts = [t for t in texts if "{" not in t.replace("{{", "")]
        parts = self.r.choice(texts).replace("{{", "\0").replace("}}", "\1").split("{")
        text = parts[0]
        for part in parts[1:]:
            text += self.expression(depth + 1, part[0]) + part[2:]
        return text.replace("\0", "{").replace("\1", "}")

    def call(self):
        escaped = ("".join(chr(c) if chr(c).isalnum() else "\\%03d" % c for c in word) for word in self.command())
        words = ",".join(f"'{word}'" for word in escaped)
        return f"redis.{self.r.choice(['call', 'pcall'])}({words})"

    def statement(self, depth=0):
        name, kind = self.r.choice(["an", "bs", "ct", "dx"])
        value = self.expression(1, kind)
        if kind == "s":
            value = f"string.sub({value},1,99)"  # in a loop it would grow until both servers are busy for minutes
        if depth > 2:
            return f"{name}={value}"
        inner = lambda: " ".join(self.statement(depth + 1) + " " for _ in range(self.r.randrange(1, 3)))
        return self.r.choice([
            lambda: f"{name}={value}", lambda: f"{name}={value}", lambda: f"d={self.call()}",
            lambda: f"local {name},d={value},{self.expression(2)}",
            lambda: f"if {value} then {inner()} else {inner()} end",
            lambda: f"for i=1,{self.r.randrange(5)} do a=i {inner()} end",
            lambda: f"for i,v in ipairs({self.r.choice(['c', '{5,6,nil,7}', '{}'])}) do a=v {inner()} end",
            lambda: (f"for k,v in pairs({{p=1,q=2,r=3,{self.r.randrange(9)},[{self.r.randrange(99)}]=4}}) "
                     "do b=s(b)..k end"),
            lambda: f"c[{self.expression(2, self.r.choice('ns'))}]={value}", lambda: f"pcall(function() {inner()} end)",
            lambda: f"d=select(2,pcall(function() {inner()} error(s({value})) end))",
            lambda: f"local function f(x,...) {inner()} return x,... end {name}=f({value},1)", ])()

    def draw(self):
        body = " ".join(self.statement() for _ in range(self.r.randrange(1, 5)))
        end = self.r.choice(["return {s(a),s(b),s(c),s(d)}", "return {s(a),s(b),s(c),s(d)}",
                             f"return {self.expression()}", "return a"])
        if "cjson.encode" in body + end and any(huge in body + end for huge in ("1e15", "2^53")):
            return self.draw()
        return self.r.choice(["", "", "redis.setresp(3) "]) + PROLOGUE + body + " " + end
